#include "views/panels/operations/request_details.h"

#include "engine/analysis/requests/requests.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"

#include <QLabel>
#include <QPainter>
#include <QScrollArea>
#include <QScrollBar>
#include <QToolButton>
#include <QVBoxLayout>

namespace lightcone::panels::operations {

using common::theme::Space;
using render::ColorRole;

namespace {

/// A bar of the request's segments. The width of each segment shows its share of the latency.
class SegmentBar final : public QWidget
{
public:
    SegmentBar(const common::theme::Theme& theme, const common::run::RunView& run)
        : m_theme(theme)
        , m_run(run)
    {
        setFixedHeight(Space::medium);
        connect(&run, &common::run::RunView::selectionChanged, this, qOverload<>(&QWidget::update));
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        constexpr double minimum = 4;
        const auto& story = m_run.selection().request();
        if (!story || story->latency <= Duration::zero()) {
            return;
        }
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        const double room = width() - minimum * static_cast<double>(story->segmentGroups.size());
        double x = 0;
        for (const auto& group : story->segmentGroups) {
            const double part = minimum + room * group.length() / story->latency;
            painter.setBrush(m_theme.colorOf(explain::episodes::colorOf(group), 0.6));
            painter.drawRoundedRect(QRectF(x, 0, part - 1, height()), 2, 2);
            x += part;
        }
    }

private:
    const common::theme::Theme& m_theme;
    const common::run::RunView& m_run;
};

} // namespace

RequestDetails::RequestDetails(const common::theme::Theme& theme, common::run::RunView& run,
                               QWidget& others, std::function<bool(EventId)> canUndo,
                               QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_run(run)
    , m_others(others)
    , m_canUndo(std::move(canUndo))
    , m_back(new QToolButton(this))
    , m_scroll(new QScrollArea(this))
    , m_title(new QLabel)
    , m_head(new QLabel)
    , m_segments(new QLabel)
    , m_offers(new QLabel)
{
    m_back->setObjectName(QStringLiteral("backToRequest"));
    m_back->setText(tr("‹ Back to the request"));
    m_back->setProperty("link", true);
    m_back->setFocusPolicy(Qt::TabFocus);
    m_scroll->setAccessibleName(tr("Request details"));
    m_scroll->setWidget(makePage());
    m_scroll->setWidgetResizable(true);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_back, 0, Qt::AlignLeft);
    column->addWidget(m_scroll, 1);
    column->addWidget(&others, 1);
    connect(m_back, &QToolButton::clicked, this, [this] { followLink(QStringLiteral("back")); });
    connect(&run, &common::run::RunView::selectionChanged, this, &RequestDetails::readSelection);
    connect(&run, &common::run::RunView::requestPicked, this,
            [this] { m_scroll->verticalScrollBar()->setValue(0); });
    connect(&run.cursor(), &common::theme::Cursor::changed, this, &RequestDetails::showRequest);
    connect(&theme, &common::theme::Theme::changed, this, &RequestDetails::readSelection);
    showRequest();
    // The call is deferred, because m_canUndo needs the fully constructed window.
    QTimer::singleShot(0, this, &RequestDetails::readSelection);
}

QWidget* RequestDetails::makePage()
{
    for (auto* label : {m_title, m_head, m_segments, m_offers}) {
        label->setTextFormat(label == m_title ? Qt::PlainText : Qt::RichText);
        label->setWordWrap(true);
        label->setMinimumSize(1, 1);
        label->setTextInteractionFlags(label == m_title ? Qt::TextSelectableByMouse
                                                        : Qt::TextBrowserInteraction);
        // The connection is queued, because activating a link may replace the text that contains
        // it.
        connect(label, &QLabel::linkActivated, this, &RequestDetails::followLink,
                Qt::QueuedConnection);
    }
    m_title->setProperty("kind", "episodeTitle");
    auto* rule = new QFrame;
    rule->setProperty("kind", "rule");
    rule->setFixedHeight(1);
    auto* page = new QWidget;
    page->setObjectName(QStringLiteral("requestStory"));
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(Space::wide, Space::small, Space::medium, Space::small);
    column->addWidget(m_title);
    column->addWidget(m_head);
    column->addWidget(new SegmentBar(m_theme, m_run));
    column->addWidget(m_segments);
    column->addWidget(rule);
    column->addWidget(m_offers);
    column->addStretch(1);
    return page;
}

QString RequestDetails::link(const QString& target, const QString& text, ColorRole color) const
{
    return QStringLiteral("<a href=\"%1\" style=\"color:%2; text-decoration:none\">%3</a>")
        .arg(target, m_theme.colorOf(color).name(), text.toHtmlEscaped());
}

QString RequestDetails::htmlOf(const explain::episodes::RequestText::Paragraph& part) const
{
    auto html = q(part.text).toHtmlEscaped();
    for (const auto& each : part.links) {
        html += QStringLiteral("<br>")
            + link(QStringLiteral("fault:%1").arg(each.event.value), q(each.text));
    }
    return html;
}

/// Returns the table of segments as HTML. The segment that contains the cursor is shaded.
QString RequestDetails::segmentsHtml() const
{
    const auto now = m_run.cursor().instant();
    QString rows;
    for (std::size_t i = 0; i < m_request->segmentGroups.size(); ++i) {
        const auto& group = m_request->segmentGroups[i];
        const auto& part = m_requestText.segmentGroups[i];
        const double shade = now >= group.from && now < group.to ? 0.12 : 0;
        rows += QStringLiteral("<tr bgcolor=\"%1\"><td align=right style=\"white-space:nowrap\">%2"
                               "</td><td width=\"100%\">%3</td></tr>")
                    .arg(m_theme.colorOf(ColorRole::Calm, shade).name(QColor::HexArgb),
                         link(QStringLiteral("passage:%1").arg(i), q(part.time),
                              explain::episodes::colorOf(group)),
                         htmlOf(part));
    }
    return QStringLiteral("<table cellspacing=0 cellpadding=4>%1</table>").arg(rows);
}

QString RequestDetails::offersHtml() const
{
    QStringList lines;
    if (m_request->nextSimilar) {
        lines << link(QStringLiteral("alike"), q(m_requestText.similar));
    }
    if (const auto act =
            m_request->faults.empty() ? EventId{} : m_request->faults.front().second.act;
        act && m_canUndo(act)) {
        lines << link(QStringLiteral("whatIf:%1").arg(act.value),
                      m_request->faults.size() == 1
                          ? tr("Rerun without this fault")
                          : tr("Rerun without “%1”").arg(q(m_requestText.mainFault)));
    }
    lines << link(QStringLiteral("copy"), tr("Copy as a picture"))
            + QStringLiteral("&nbsp; · &nbsp;")
            + link(QStringLiteral("events"), tr("Filter events"));
    return QStringLiteral("<div style=\"line-height:135%\">") + lines.join(QStringLiteral("<br>"));
}

void RequestDetails::readSelection()
{
    m_request = m_run.selection().request();
    if (m_request) {
        render::Vocabulary vocabulary;
        common::run::EventFormatter::translateVocabulary(vocabulary,
                                                         m_run.trace()->about().card.id);
        m_requestText = explain::episodes::formatRequest(*m_request, *m_run.trace(), vocabulary);
        m_title->setText(q(m_requestText.title));
        m_head->setText(QStringLiteral("<div style=\"color:%1\"><big><b>%2</b></big></div>"
                                       "<div style=\"margin:3px 0\">%3</div>"
                                       "<div style=\"color:%4\">%5</div>")
                            .arg(m_theme.colorOf(m_requestText.color).name(),
                                 q(m_requestText.outcome).toHtmlEscaped(),
                                 htmlOf(m_requestText.failure),
                                 m_theme.colorOf(ColorRole::Muted).name(),
                                 q(m_requestText.remarks).toHtmlEscaped()));
        m_offers->setText(offersHtml());
    }
    showRequest();
}

void RequestDetails::showRequest()
{
    const auto& cursor = m_run.cursor();
    const bool tells = m_request && !cursor.message()
        && (!cursor.node() || cursor.node() == m_request->request.id.client);
    if (tells) {
        m_segments->setText(segmentsHtml());
    }
    m_others.setVisible(!tells);
    m_scroll->setVisible(tells);
    m_back->setVisible(m_request && !tells);
}

void RequestDetails::followLink(const QString& link)
{
    const auto story = m_run.selection().request();
    if (!story) {
        return;
    }
    const auto verb = link.section(u':', 0, 0);
    const auto number = link.section(u':', 1).toULongLong();
    auto& cursor = m_run.cursor();
    if (verb == u"fault" && m_run.hasEvent(EventId(number))) {
        emit faultRequested(EventId(number));
    } else if (verb == u"passage" && number < story->segmentGroups.size()) {
        const auto from = story->segmentGroups[number].from;
        cursor.setEvent(std::min(trace::eventAt(*m_run.trace(), from), story->diagramEvents.last),
                        from);
        m_run.selection().setIsolated(true);
    } else if (verb == u"alike") {
        m_run.selection().selectRequest({story->nextSimilar});
    } else if (verb == u"whatIf") {
        emit whatIfRequested(EventId(number));
    } else if (verb == u"copy") {
        emit copyRequested();
    } else if (verb == u"events") {
        emit eventsRequested(
            QStringLiteral("operation == ")
            + q(analysis::requests::nameOf(story->request.id, m_run.trace()->about())));
    } else if (verb == u"back") {
        cursor.setNode(story->request.id.client);
    }
}

} // namespace lightcone::panels::operations
