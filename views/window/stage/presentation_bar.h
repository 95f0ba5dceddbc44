#pragma once

#include "views/window/commands/action_registry.h"
#include "views/window/window_context.h"

#include <QTimer>
#include <QWidget>

class QLabel;

namespace lightcone::window {

/// The row above the pictures of a presentation: one large sentence about the last step.
class PresentationBar final : public QWidget
{
    Q_OBJECT

public:
    PresentationBar(const WindowContext& shared, const ActionRegistry& actions, QWidget* parent);

    /// A lesson switches the branches itself.
    void setLesson(bool lesson) { m_branches->setVisible(!lesson); }

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();

    WindowContext m_shared;
    QLabel* m_sentence;
    QLabel* m_remark;
    QWidget* m_branches;
    QTimer m_throttleTimer;
};

} // namespace lightcone::window
