#pragma once

#include "views/common/run/run_view.h"
#include "views/common/theme/theme.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTimer>

#include <deque>

namespace lightcone::dialogs::connect {

/// What a started program has written to its own log. It shows the selected node's lines as they
/// come, and marks the last one before the cursor while that is in the past.
class ProgramLog final : public QWidget
{
    Q_OBJECT

public:
    ProgramLog(const common::theme::Theme& theme, common::run::RunView& run,
               QWidget* parent = nullptr);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void startOver();
    void catchUp();
    void listNodes();
    void appendNewLines();
    void markCursor();

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    QComboBox* m_node;
    QLineEdit* m_filter;
    QPlainTextEdit* m_text;
    QTimer m_timer; ///< lines come without an event
    std::shared_ptr<const session::ProgramOutput> m_output;
    std::deque<Instant> m_times; ///< of the rows of the text
    std::uint64_t m_read = 0; ///< the number of the newest line that was looked at
    NodeId m_selected{}; ///< in the cursor, when it was last looked at
    std::optional<Instant> m_marked; ///< nothing while the cursor follows the end
};

} // namespace lightcone::dialogs::connect
