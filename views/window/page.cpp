#include "views/window/page.h"

#include <QDialog>
#include <QTextBrowser>
#include <QTextDocument>
#include <QUrl>
#include <QVBoxLayout>

namespace lightcone::window {

void showPage(const QString& title, QFile& file, QWidget& window)
{
    auto* dialog = new QDialog(&window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(title);
    dialog->resize(860, 720);
    auto* text = new QTextBrowser(dialog);
    text->setOpenLinks(false);
    text->setMarkdown(QString::fromUtf8(file.readAll()));
    // Tables write a bar as \|, and Qt shows the backslash in code.
    const auto bar = QStringLiteral("\\|");
    auto* page = text->document();
    for (auto at = page->find(bar); !at.isNull(); at = page->find(bar, at)) {
        at.insertText(QStringLiteral("|"));
    }
    QObject::connect(text, &QTextBrowser::anchorClicked, text, [text](const QUrl& link) {
        if (link.isRelative() && link.path().isEmpty()) {
            text->find(link.fragment().replace(QLatin1Char('-'), QLatin1Char(' ')));
        }
    });
    auto* column = new QVBoxLayout(dialog);
    column->addWidget(text);
    dialog->show();
}

} // namespace lightcone::window
