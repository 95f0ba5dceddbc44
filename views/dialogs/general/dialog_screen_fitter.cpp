#include "views/dialogs/general/dialog_screen_fitter.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QMessageBox>
#include <QScreen>
#include <QScrollArea>
#include <QTimer>

namespace lightcone::dialogs::general {

namespace {

/// An estimate, because window managers report the height of the title bar only after a window has
/// appeared.
constexpr int titleBarHeight = 40;

QRect availableRectFor(const QDialog& dialog)
{
    return dialog.screen()->availableGeometry().adjusted(0, titleBarHeight, 0, 0);
}

void shortenMessage(QMessageBox& box)
{
    constexpr int lineWidth = 360; // the minimum width at which Qt wraps a message
    const int room = availableRectFor(box).height() / 2;
    const auto heightOf = [&box](const QString& text) {
        return box.fontMetrics().boundingRect(0, 0, lineWidth, 0, Qt::TextWordWrap, text).height();
    };
    const auto whole = box.text();
    auto text = whole.left(4000);
    while (!text.isEmpty() && heightOf(text) > room) {
        text.truncate(text.size() * 3 / 4);
    }
    if (text != whole) {
        box.setText(text + QStringLiteral("…"));
        box.setDetailedText(whole);
    }
}

void makeScrollable(QDialog& dialog)
{
    auto* focus = dialog.focusWidget();
    auto* buttons = dialog.findChild<QDialogButtonBox*>(QString(), Qt::FindDirectChildrenOnly);
    auto margins = dialog.layout()->contentsMargins();
    auto* content = new QWidget(&dialog);
    content->setLayout(dialog.layout());

    auto* scroll = new QScrollArea(&dialog);
    scroll->setWidgetResizable(true);
    scroll->setWidget(content);
    content->setAutoFillBackground(false);
    scroll->viewport()->setAutoFillBackground(false);
    auto* rows = new QVBoxLayout(&dialog);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->addWidget(scroll, 1);
    if (buttons != nullptr) {
        auto* foot = new QHBoxLayout;
        margins.setTop(0);
        foot->setContentsMargins(margins);
        rows->addLayout(foot);
        buttons->setParent(&dialog);
        foot->addWidget(buttons);
        buttons->show();
    }
    scroll->show();
    dialog.setMinimumHeight(availableRectFor(dialog).height() * 3 / 4);
    if (focus != nullptr) {
        focus->setFocus();
    }
}

void fitToScreen(QDialog& dialog)
{
    const auto room = availableRectFor(dialog);
    if (dialog.isMaximized() || dialog.isFullScreen()) {
        return;
    }
    if (auto* layout = dialog.layout(); layout != nullptr && dialog.height() > room.height()) {
        const int needed = layout->hasHeightForWidth()
            ? layout->totalMinimumHeightForWidth(dialog.width())
            : layout->totalMinimumSize().height();
        if (std::max(needed, dialog.minimumHeight()) > room.height()) {
            makeScrollable(dialog);
        }
    }
    dialog.resize(dialog.size().boundedTo(room.size()));
    if (const int below = dialog.geometry().bottom() - room.bottom(); below > 0) {
        dialog.move(dialog.x(), dialog.y() - below);
    }
}

} // namespace

DialogScreenFitter::DialogScreenFitter(QObject* parent)
    : QObject(parent)
{
    QCoreApplication::instance()->installEventFilter(this);
}

bool DialogScreenFitter::eventFilter(QObject* watched, QEvent* event)
{
    const bool appears = event->type() == QEvent::Show;
    auto* dialog =
        appears || event->type() == QEvent::Resize ? qobject_cast<QDialog*>(watched) : nullptr;
    if (dialog == nullptr || !dialog->isWindow()) {
        return false;
    }
    if (auto* box = qobject_cast<QMessageBox*>(dialog)) {
        if (appears) {
            shortenMessage(*box);
        }
    } else if (appears) {
        fitToScreen(*dialog);
    } else if (dialog->isVisible() && dialog->height() > availableRectFor(*dialog).height()) {
        // New content has made the dialog too tall. Fit it later, when its layout has finished.
        QTimer::singleShot(0, dialog, [dialog] { fitToScreen(*dialog); });
    }
    return false;
}

} // namespace lightcone::dialogs::general
