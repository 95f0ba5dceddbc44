#include "views/dialogs/exports/export_preview.h"

#include "views/common/run/error_text.h"
#include "views/common/theme/text.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QResizeEvent>
#include <QScrollArea>
#include <QScrollBar>

namespace lightcone::dialogs::exports {

ExportPreview::ExportPreview(const common::theme::Theme& theme, QObject& keeper,
                             std::function<ExportJob()> prepare, QWidget* parent)
    : QStackedWidget(parent)
    , m_theme(theme)
    , m_jobParent(keeper)
    , m_prepare(std::move(prepare))
    , m_scroll(new QScrollArea(this))
    , m_picture(new QLabel(this))
    , m_text(new QPlainTextEdit(this))
{
    setProperty("kind", "card");
    m_picture->setAlignment(Qt::AlignCenter);
    m_picture->setTextFormat(Qt::PlainText);
    m_picture->setWordWrap(true);
    m_picture->setProperty("kind", "muted");
    m_scroll->setWidget(m_picture);
    m_scroll->setWidgetResizable(true);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_text->setReadOnly(true);
    m_text->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_text->setFont(theme.font(render::Typeface::Data, common::theme::FontSize::small));
    for (auto* page : std::initializer_list<QWidget*>{m_scroll, m_text}) {
        page->setAccessibleName(tr("Preview"));
        addWidget(page);
    }
    m_debounceTimer.setSingleShot(true);
    m_debounceTimer.setInterval(80);
    connect(&m_debounceTimer, &QTimer::timeout, this, &ExportPreview::startJob);
}

void ExportPreview::invalidate()
{
    if (m_runningJob != nullptr) {
        m_runningJob->cancel();
    }
    m_picture->setText(tr("Drawing the preview…"));
    m_text->clear();
    setCurrentWidget(m_scroll);
    m_debounceTimer.start();
}

void ExportPreview::resizeEvent(QResizeEvent* event)
{
    QStackedWidget::resizeEvent(event);
    if (event->size().width() != event->oldSize().width()) {
        m_debounceTimer.start();
    }
}

int ExportPreview::widthInPixels() const
{
    const int room = contentsRect().width() - m_scroll->verticalScrollBar()->sizeHint().width();
    return qRound(std::max(room, 1) * devicePixelRatioF());
}

void ExportPreview::startJob()
{
    if (!isVisible()) {
        return;
    }
    auto job = m_runningJob == nullptr ? m_prepare() : ExportJob();
    if (!job) {
        m_debounceTimer.start();
        return;
    }
    m_runningJob =
        new BackgroundJob(withPreviewImage(std::move(job), m_theme, widthInPixels()), m_jobParent,
                          *this, [this](const Result<ExportOutput>& product) {
                              if (!std::exchange(m_runningJob, nullptr)->isCancelled()) {
                                  showOutput(product);
                              }
                          });
}

void ExportPreview::showOutput(const Result<ExportOutput>& product)
{
    constexpr std::size_t maxShown = 20'000; // bytes
    if (product) {
        emit defaultTitleFound(q(product->defaultTitle));
    }
    if (!product) {
        m_picture->setText(common::run::errorText(product.error()));
    } else if (product->image.isNull()) {
        m_text->setPlainText(q(product->text.substr(0, maxShown)));
        setCurrentWidget(m_text);
    } else {
        auto image = product->image.scaledToWidth(std::min(widthInPixels(), product->image.width()),
                                                  Qt::SmoothTransformation);
        image.setDevicePixelRatio(devicePixelRatioF());
        m_picture->setPixmap(QPixmap::fromImage(image));
    }
}

} // namespace lightcone::dialogs::exports
