#include "views/dialogs/general/manual_viewer.h"

#include <QAbstractTextDocumentLayout>
#include <QDesktopServices>
#include <QFile>
#include <QFontDatabase>
#include <QHBoxLayout>
#include <QPushButton>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextCursor>
#include <QTextDocument>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace lightcone::dialogs::general {
namespace {

/// Returns the link anchor of a heading. For example, "Times and lines" gives "times-and-lines".
QString anchorOfHeading(const QString& heading)
{
    QString anchor;
    for (const QChar letter : heading.trimmed().toLower()) {
        if (letter == u' ') {
            anchor += u'-';
        } else if (letter.isLetterOrNumber() || letter == u'-' || letter == u'_') {
            anchor += letter;
        }
    }
    return anchor;
}

/// Replaces \| with |. Markdown tables escape a bar this way, and Qt keeps the backslash in inline
/// code.
void unescapeBars(const QTextDocument& page)
{
    const auto bar = QStringLiteral("\\|");
    for (auto at = page.find(bar); !at.isNull(); at = page.find(bar, at)) {
        at.insertText(QStringLiteral("|"));
    }
}

/// Loads the page's images and scales them down to `width`. Qt neither resolves image paths
/// relative to the page nor scales images to fit.
void fitPictures(QTextDocument& page, const QUrl& place, int width)
{
    const QString mark(QChar::ObjectReplacementCharacter);
    for (auto at = page.find(mark); !at.isNull(); at = page.find(mark, at)) {
        auto format = at.charFormat().toImageFormat();
        const QImage picture(format.isValid() ? place.resolved(QUrl(format.name())).toLocalFile()
                                              : QString());
        if (!picture.isNull()) {
            page.addResource(
                QTextDocument::ImageResource, QUrl(format.name()),
                picture.scaledToWidth(std::min(width, picture.width()), Qt::SmoothTransformation));
            page.markContentsDirty(at.selectionStart(), 1);
        }
    }
}

} // namespace

ManualViewer::ManualViewer(QString folder, QWidget& window)
    : QDialog(&window)
    , m_folder(std::move(folder))
    , m_text(new QTextBrowser(this))
    , m_back(new QPushButton(tr("Back"), this))
{
    setWindowTitle(tr("Manual"));
    resize(860, 720);
    m_text->setOpenLinks(false);
    // If the scroll bar appeared or disappeared, the lines would wrap differently and the target
    // heading would move out of view.
    m_text->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
    connect(m_text, &QTextBrowser::anchorClicked, this, &ManualViewer::followLink);

    m_back->setObjectName(QStringLiteral("back"));
    m_back->setShortcut(Qt::ALT | Qt::Key_Left);
    connect(m_back, &QPushButton::clicked, this, &ManualViewer::goBack);
    auto* contents = new QPushButton(tr("&Contents"), this);
    contents->setObjectName(QStringLiteral("contents"));
    connect(contents, &QPushButton::clicked, this,
            [this] { showPage(QStringLiteral("start.md")); });

    auto* row = new QHBoxLayout;
    for (auto* button : {m_back, contents}) {
        button->setAutoDefault(false); // Enter follows the link that has the focus
        row->addWidget(button);
    }
    row->addStretch();
    auto* column = new QVBoxLayout(this);
    column->addLayout(row);
    column->addWidget(m_text);
    m_text->setFocus();
}

bool ManualViewer::showPage(const QString& page)
{
    show(); // Show the window first, because the position of a heading depends on its width.
    return followLink(QUrl::fromLocalFile(m_folder + u'/').resolved(QUrl(page)));
}

bool ManualViewer::followLink(const QUrl& link)
{
    const auto place = link.isRelative() ? m_url.resolved(link) : link;
    if (!place.isLocalFile()) {
        return place.scheme() == QStringLiteral("https") && QDesktopServices::openUrl(place);
    }
    if (!m_url.isEmpty()) {
        m_history.push_back({m_url, m_text->verticalScrollBar()->value()});
    }
    return load(place) && (!place.hasFragment() || scrollToHeading(place.fragment()));
}

void ManualViewer::goBack()
{
    const auto visit = m_history.back();
    m_history.pop_back();
    load(visit.url);
    scrollTo(visit.scrolled);
}

bool ManualViewer::load(const QUrl& place)
{
    m_url = place;
    m_back->setEnabled(!m_history.empty());
    QFile file(place.toLocalFile());
    const bool readable = file.open(QIODevice::ReadOnly);
    auto* page = m_text->document();
    page->clear();
    page->setLayoutEnabled(false); // Otherwise Qt lays out a table again after each of its cells.
    if (!readable) {
        QTextCursor(page).insertText(tr("%1 cannot be read.").arg(file.fileName()), {});
    } else if (file.fileName().endsWith(QStringLiteral(".md"))) {
        page->setMarkdown(QString::fromUtf8(file.readAll()));
        unescapeBars(*page);
        constexpr int margins = 16;
        fitPictures(*page, place, m_text->viewport()->width() - margins);
    } else {
        QTextCharFormat code;
        code.setFontFamilies({QFontDatabase::systemFont(QFontDatabase::FixedFont).family()});
        QTextCursor(page).insertText(QString::fromUtf8(file.readAll()), code);
    }
    page->setLayoutEnabled(true);
    m_text->moveCursor(QTextCursor::Start);
    scrollTo(0);
    return readable;
}

bool ManualViewer::scrollToHeading(const QString& anchor)
{
    const auto* page = m_text->document();
    for (auto block = page->begin(); block.isValid(); block = block.next()) {
        if (block.blockFormat().headingLevel() > 0 && anchorOfHeading(block.text()) == anchor) {
            m_text->setTextCursor(QTextCursor(block));
            scrollTo(qRound(page->documentLayout()->blockBoundingRect(block).top()));
            return true;
        }
    }
    return false;
}

void ManualViewer::scrollTo(int top)
{
    // Qt lays out a long page incrementally, and updates the scroll bar later. Querying the
    // document's size forces the layout to finish.
    const int height = qRound(m_text->document()->size().height());
    auto* bar = m_text->verticalScrollBar();
    bar->setMaximum(std::max(0, height - m_text->viewport()->height()));
    bar->setValue(top);
}

void showManual(const QString& folder, const QString& page, QWidget& window)
{
    auto* viewer = window.findChild<ManualViewer*>();
    if (viewer == nullptr) {
        viewer = new ManualViewer(folder, window);
    }
    viewer->showPage(page);
    viewer->raise();
    viewer->activateWindow();
}

} // namespace lightcone::dialogs::general
