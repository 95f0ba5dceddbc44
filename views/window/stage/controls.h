#pragma once

#include "views/window/commands/actions.h"
#include "views/window/stage/run_status.h"

#include <QStringListModel>

class QLineEdit;
class QMenu;
class QPushButton;

namespace lightcone::window {

class RequestAnswer;

/// The foot of the column: traffic, repair and the transport; on demand, a client's request.
class Controls final : public QWidget
{
    Q_OBJECT

public:
    Controls(const WindowContext& shared, const Actions& actions, QWidget* parent);

    [[nodiscard]] RunStatus& status() const { return *m_status; }

    void showRequestRow(bool shown);
    void focusRequest();
    void sendRequest();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    QToolButton* makeButton(QAction* action, Qt::ToolButtonStyle style);
    QLayout* makeActs();
    QLayout* makeRequest();
    QLayout* makeTransport();
    void fillSpeeds(QMenu& menu);
    void refresh();
    void refreshPlay();
    void learnRequests();

    WindowContext m_shared;
    const Actions& m_actions;
    QWidget* m_acting; ///< what a run that cannot be changed does not show
    QWidget* m_requestRow = nullptr;
    QLineEdit* m_request = nullptr;
    QPushButton* m_send = nullptr;
    RequestAnswer* m_answer = nullptr;
    QPushButton* m_play = nullptr;
    QToolButton* m_speed = nullptr;
    RunStatus* m_status = nullptr;
    QStringListModel m_samples;
};

} // namespace lightcone::window
