#pragma once

#include "views/window/window_context.h"

#include <QStringListModel>
#include <QWidget>

class QLineEdit;
class QPushButton;

namespace lightcone::window {

/// The field in which the user types a client's request. It is hidden until the user asks for it,
/// and Esc hides it again.
class RequestField final : public QWidget
{
    Q_OBJECT

public:
    RequestField(const WindowContext& shared, QWidget* parent);

    void showAndFocus();
    /// Sends the typed request. If the field is empty, sends the sample that the field displays.
    void send();

signals:
    void requestSent(const QString& request);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void loadSamples();
    void refresh();

    WindowContext m_shared;
    QLineEdit* m_text;
    QPushButton* m_send;
    QStringListModel m_samples;
};

} // namespace lightcone::window
