#pragma once

#include <QApplication>
#include <QDialog>
#include <QLineEdit>
#include <QTest>
#include <QTimer>

namespace lightcone::window {

/// Types a text into the first field of the next dialog that opens, and presses Enter.
inline void typeIntoNextDialog(QWidget& window, const QString& text)
{
    auto* timer = new QTimer(&window);
    QObject::connect(timer, &QTimer::timeout, &window, [&window, timer, text] {
        for (auto* dialog : window.findChildren<QDialog*>()) {
            auto* field = dialog->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"));
            field = field != nullptr ? field : dialog->findChild<QLineEdit*>();
            if (dialog->isVisible() && field != nullptr) {
                timer->stop();
                timer->deleteLater();
                field->setText(text);
                QTest::keyClick(field, Qt::Key_Return);
                return;
            }
        }
    });
    timer->start(0);
}

} // namespace lightcone::window
