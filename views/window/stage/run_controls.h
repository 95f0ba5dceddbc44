#pragma once

#include "views/window/commands/action_registry.h"
#include "views/window/stage/run_status.h"

#include <QStringListModel>

class QLineEdit;
class QMenu;
class QPushButton;

namespace lightcone::window {

class RequestOutcomeLabel;

/// The bottom of the column: the controls for traffic, repair and playback, and on demand a field
/// for a client's request.
class RunControls final : public QWidget
{
    Q_OBJECT

public:
    RunControls(const WindowContext& shared, const ActionRegistry& actions, QWidget* parent);

    [[nodiscard]] RunStatus& status() const { return *m_status; }

    void showRequestRow(bool shown);
    void focusRequest();
    void sendRequest();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    QToolButton* makeButton(QAction* action, Qt::ToolButtonStyle style);
    QLayout* makeActRow();
    QLayout* makeMessageRow();
    QLayout* makeRequestRow();
    QLayout* makePlaybackRow();
    void fillSpeeds(QMenu& menu);
    void refresh();
    void refreshPlay();
    void sendFirstSample();
    void playIfIdle();
    void loadRequestSamples();

    WindowContext m_shared;
    const ActionRegistry& m_actions;
    QWidget* m_acting; ///< the controls that are hidden for a read-only run
    QWidget* m_messageRow = nullptr; ///< for runs without traffic
    QWidget* m_actRow = nullptr;
    QToolButton* m_sendSample = nullptr;
    QWidget* m_requestRow = nullptr;
    QLineEdit* m_request = nullptr;
    QPushButton* m_send = nullptr;
    RequestOutcomeLabel* m_outcome = nullptr;
    QPushButton* m_play = nullptr;
    QToolButton* m_speed = nullptr;
    RunStatus* m_status = nullptr;
    QStringListModel m_samples;
};

} // namespace lightcone::window
