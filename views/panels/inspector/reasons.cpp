#include "views/panels/inspector/reasons.h"

#include "engine/render/drawing/label.h"
#include "views/common/run/evidence.h"
#include "views/common/run/local_time.h"
#include "views/common/run/wording.h"
#include "views/common/theme/text.h"

#include <algorithm>

namespace lightcone::inspector {
namespace {

constexpr qsizetype mostReasons = 4;
constexpr std::uint64_t eventsWithReasons = 5000; ///< before the cursor; older ones are not read

} // namespace

Reasons::Reasons(const theme::Theme& theme, run::RunView& run, QWidget* parent)
    : QLabel(parent)
    , m_theme(theme)
    , m_run(run)
{

    setTextFormat(Qt::RichText);
    setWordWrap(true);
    setMinimumWidth(1);
    setContentsMargins(0, theme::Space::small, 0, 0);
    setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    connect(this, &QLabel::linkActivated, this, [this](const QString& link) {
        if (const EventId event(link.toULongLong()); event && event.value <= m_run.events()) {
            m_run.cursor().setEvent(event, (*m_run.trace())[event].at);
        }
    });
}

QString Reasons::line(EventId id, picture::Ink ink) const
{
    const auto& trace = *m_run.trace();
    const auto& event = trace[id];
    const bool arrives = event.kind == trace::Kind::Deliver || event.kind == trace::Kind::Reply;
    QStringList ends;
    for (const auto node : {arrives ? event.peer : event.node, arrives ? event.node : event.peer}) {
        if (node) {
            ends << q(trace.about().nameOf(node)).toHtmlEscaped();
        }
    }
    return QStringLiteral("<a href=\"%1\" style=\"color:%2\">%3</a> %4 "
                          "<span style=\"color:%5\">%6</span>")
        .arg(QString::number(id.value), m_theme.colour(picture::Ink::Muted).name(),
             run::timeIn(trace, event.at), ends.join(QStringLiteral(" → ")),
             m_theme.colour(ink).name(), run::Wording::words(trace, id).toHtmlEscaped());
}

void Reasons::showEarlier(NodeId node)
{
    const auto& trace = *m_run.trace();
    const auto now = std::min(m_run.cursor().event().value, m_run.events());
    QStringList lines;
    for (auto id = now; id > 0 && now - id < eventsWithReasons && lines.size() < mostReasons;
         --id) {
        const auto& event = trace[EventId(id)];
        if (trace::isStep(event) && (event.node == node || event.peer == node)
            && picture::reasonOf(trace, EventId(id))) {
            lines.prepend(line(EventId(id), picture::Ink::Text));
        }
    }
    showLines(lines);
}

void Reasons::showCurrent(NodeId node)
{
    const auto& trace = *m_run.trace();
    const auto now = std::min(m_run.cursor().event().value, m_run.events());
    QStringList lines;
    // While the run plays, this line would come and go too quickly to be read.
    const EventId here(now);
    if (here && !m_run.snapshot().running && trace[here].at == m_run.cursor().instant()
        && !run::Wording::words(trace, here).isEmpty()) {
        const auto reason = picture::reasonOf(trace, here);
        const bool refuses = picture::voiceOf(trace, here) == node::Voice::Refusal
            || (reason && reason->kind == node::Reason::Kind::Refuses);
        lines << line(here, refuses ? picture::Ink::Bad : picture::Ink::Text);
    }
    if (here && !m_run.snapshot().running && trace[here].node == node) {
        for (const auto& known : run::Evidence::linesOf(trace, here)) {
            lines << QStringLiteral("<i style=\"color:%1\">%2</i>")
                         .arg(m_theme.colour(picture::Ink::Muted).name(), known.toHtmlEscaped());
        }
    }
    showLines(lines);
}

void Reasons::showLines(const QStringList& lines)
{
    setText(lines.join(QStringLiteral("<br>")));
    setVisible(!lines.isEmpty());
}

} // namespace lightcone::inspector
