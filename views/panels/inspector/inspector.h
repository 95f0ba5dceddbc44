#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/cursor.h"
#include "views/common/theme/theme.h"
#include "views/panels/inspector/field_model.h"
#include "views/panels/inspector/field_tree.h"

#include <QLabel>
#include <QScrollArea>
#include <QToolButton>
#include <QVBoxLayout>

#include <vector>

namespace lightcone::panels::inspector {

class ExplanationView;
class UpcomingEventRow;
class CheckLine;
class MessageReasonsLabel;

/// Shows the selected node at the cursor, or the current event's node if none is selected: what the
/// node did and why, its state, and its possible next events. A selected message is shown instead
/// of the node.
class Inspector final : public QScrollArea
{
    Q_OBJECT

public:
    Inspector(const common::theme::Theme& theme, common::theme::Cursor& cursor,
              common::run::RunView& run, QWidget* parent = nullptr);

    /// Sets whether the minor fields are shown too.
    void showAllFields(bool all);

    /// Hides the nodes' states while they would reveal the answer to an open question.
    void setStatesHidden(bool covered);

    /// Sets whether the run is playing. Single steps then pass too quickly to be explained.
    void setPlaying(bool plays);

signals:
    /// The user wants to see all fields, or only the most important ones.
    void allFieldsChanged(bool all);

    /// The user wants to run until a condition on the node's state holds.
    void runUntilRequested(const QString& query);

private:
    void build();
    bool updateFollowedNode();
    QLabel* addSection(const QString& title);
    void askForHistory(const QString& path);
    void showCurrentNode();
    void refresh();
    void followCursor();
    /// Returns true if the explanation is about a message.
    bool refreshExplanation();
    void refreshHeader();
    void refreshFields();
    void refreshMoreFields();
    void refreshNext();
    void refreshTimers();
    void refreshSafety();
    [[nodiscard]] NodeId node() const;
    [[nodiscard]] const trace::NodeState* shownState() const;

    /// Returns the step whose result is shown: the node's last step at the cursor.
    [[nodiscard]] EventId step() const;

    const common::theme::Theme& m_theme;
    common::theme::Cursor& m_cursor;
    common::run::RunView& m_run;
    NodeId m_followed{}; ///< the node of the current event
    NodeId m_selected{};
    EventId m_event{};
    bool m_isPicked = false; ///< true if the node was selected after the cursor's last move
    ExplanationView* m_explanation = nullptr;
    QWidget* m_head = nullptr;
    QLabel* m_stateTitle = nullptr;
    QWidget* m_content = nullptr;
    QVBoxLayout* m_layout = nullptr;
    QLabel* m_nobody = nullptr;
    bool m_covered = false;
    QWidget* m_body = nullptr;
    QLabel* m_name = nullptr;
    QLabel* m_role = nullptr;
    QLabel* m_when = nullptr;
    QLabel* m_because = nullptr;
    QLabel* m_stale = nullptr;
    MessageReasonsLabel* m_message = nullptr;
    QLabel* m_reasonsTitle = nullptr;
    MessageReasonsLabel* m_reasons = nullptr;
    FieldModel m_model;
    FieldTree* m_tree = nullptr;
    QToolButton* m_moreFields = nullptr;
    bool m_allFields = false;
    QLabel* m_nextTitle = nullptr;
    std::vector<UpcomingEventRow*> m_next;
    QLabel* m_nextMore = nullptr;
    QLabel* m_timersTitle = nullptr;
    std::vector<UpcomingEventRow*> m_timers;
    QLabel* m_safetyTitle = nullptr;
    std::vector<CheckLine*> m_safety;
    QVBoxLayout* m_nextLayout = nullptr;
    QVBoxLayout* m_timerLayout = nullptr;
    QVBoxLayout* m_safetyLayout = nullptr;
};

} // namespace lightcone::panels::inspector
