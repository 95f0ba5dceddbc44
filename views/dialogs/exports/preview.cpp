#include "views/dialogs/exports/preview.h"

#include "views/common/run/error_text.h"
#include "views/common/theme/text.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QResizeEvent>
#include <QScrollArea>
#include <QScrollBar>

namespace lightcone::dialogs::exports {

Preview::Preview(const common::theme::Theme& theme, QObject& keeper, std::function<Job()> prepare,
                 QWidget* parent)
    : QStackedWidget(parent)
    , m_theme(theme)
    , m_keeper(keeper)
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
    m_text->setFont(theme.font(render::Typeface::Data, common::theme::Type::small));
    for (auto* page : std::initializer_list<QWidget*>{m_scroll, m_text}) {
        page->setAccessibleName(tr("Preview"));
        addWidget(page);
    }
    m_rest.setSingleShot(true);
    m_rest.setInterval(80);
    connect(&m_rest, &QTimer::timeout, this, &Preview::begin);
}

void Preview::invalidate()
{
    if (m_runningJob != nullptr) {
        m_runningJob->cancel();
    }
    m_picture->setText(tr("Drawing the preview…"));
    m_text->clear();
    setCurrentWidget(m_scroll);
    m_rest.start();
}

void Preview::resizeEvent(QResizeEvent* event)
{
    QStackedWidget::resizeEvent(event);
    if (event->size().width() != event->oldSize().width()) {
        m_rest.start();
    }
}

int Preview::pixelsAcross() const
{
    const int room = contentsRect().width() - m_scroll->verticalScrollBar()->sizeHint().width();
    return qRound(std::max(room, 1) * devicePixelRatioF());
}

void Preview::begin()
{
    if (!isVisible()) {
        return;
    }
    auto job = m_runningJob == nullptr ? m_prepare() : Job();
    if (!job) {
        m_rest.start();
        return;
    }
    m_runningJob = new BackgroundJob(painted(std::move(job), m_theme, pixelsAcross()), m_keeper, *this,
                          [this](const Result<Product>& product) {
                              if (!std::exchange(m_runningJob, nullptr)->isCancelled()) {
                                  present(product);
                              }
                          });
}

void Preview::present(const Result<Product>& product)
{
    constexpr std::size_t maxShown = 20'000; // bytes
    if (!product) {
        m_picture->setText(common::run::errorText(product.error()));
    } else if (product->image.isNull()) {
        m_text->setPlainText(q(product->text.substr(0, maxShown)));
        setCurrentWidget(m_text);
    } else {
        auto image = product->image.scaledToWidth(std::min(pixelsAcross(), product->image.width()),
                                                  Qt::SmoothTransformation);
        image.setDevicePixelRatio(devicePixelRatioF());
        m_picture->setPixmap(QPixmap::fromImage(image));
    }
}

} // namespace lightcone::dialogs::exports
