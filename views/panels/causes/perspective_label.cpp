#include "views/panels/causes/perspective_label.h"

#include "engine/render/drawing/meaning.h"
#include "views/common/run/causes/perspective_model.h"
#include "views/common/run/event_formatter.h"
#include "views/common/theme/text.h"
#include "views/panels/causes/rich_text.h"

#include <algorithm>

namespace lightcone::panels::causes {

using common::run::EventFormatter;
using common::theme::FontSize;
using render::ColorRole;

PerspectiveLabel::PerspectiveLabel(const common::theme::Theme& theme, common::run::RunView& run,
                                   QWidget* parent)
    : QLabel(parent)
    , m_theme(theme)
    , m_run(run)
{
    setTextFormat(Qt::RichText);
    setWordWrap(true);
    setMinimumWidth(1);
    setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    // The connection is queued, because activating a link replaces the text that contains it.
    connect(
        this, &QLabel::linkActivated, this,
        [this](const QString& node) { m_run.perspective().setObserver(NodeId(node.toUInt())); },
        Qt::QueuedConnection);
    connect(&run.perspective(), &common::run::PerspectiveModel::changed, this,
            &PerspectiveLabel::refresh);
    connect(&theme, &common::theme::Theme::changed, this, &PerspectiveLabel::refresh);
    refresh();
}

QString PerspectiveLabel::nameOf(NodeId node) const
{
    return q(m_run.trace()->about().nameOf(node));
}

/// Returns a short description of the node's status, such as "leader, term 2" or "crashed".
QString PerspectiveLabel::conditionOf(const trace::NodeState& node) const
{
    if (node.life != trace::Life::Up) {
        return EventFormatter::lifeText(node.life);
    }
    const auto& about = m_run.trace()->about();
    render::Vocabulary vocabulary;
    EventFormatter::translateVocabulary(vocabulary, about.card.id);
    auto text = render::roleOf(about, node, vocabulary).name;
    const auto& shape = node.state.shape();
    const auto field = shape ? shape->fieldWith(describe::Facet::Epoch) : std::nullopt;
    const auto epoch = field ? render::numberIn(node.state.findFacet(describe::Facet::Epoch)) : 0;
    if (field && epoch > 0U) {
        text += (text.empty() ? "" : ", ") + vocabulary.displayName(shape->fields[*field].name)
            + " " + std::to_string(epoch.value_or(0));
    }
    return q(text);
}

QString PerspectiveLabel::headlineOf(const render::Perspective& seen) const
{
    const auto oldest =
        std::ranges::min_element(seen.asOf, {}, [](const auto& each) { return each.second; });
    if (oldest == seen.asOf.end()) {
        return tr("There is no other node.");
    }
    const auto instant = oldest->second;
    const auto observer = nameOf(seen.observer);
    const auto other = nameOf(oldest->first);
    return instant
        ? tr("No message could have told %1 anything about the last %3 of %2.")
              .arg(observer, other, EventFormatter::durationText(seen.state.now - *instant))
        : tr("No message could have told %1 anything about %2 yet.").arg(observer, other);
}

QString PerspectiveLabel::rowsOf(const render::Perspective& seen) const
{
    constexpr int maxRows = 12;
    QString html;
    int rows = 0;
    for (const auto& [node, instant] : seen.asOf) {
        if (++rows > maxRows) {
            break;
        }
        const auto* then = seen.state.node(node);
        const auto* now = m_run.state() ? m_run.state()->node(node) : nullptr;
        const auto shown = instant && then != nullptr ? conditionOf(*then) : QString();
        auto text = linkOf(QString::number(node.value),
                           spanOf(m_theme, nameOf(node), ColorRole::Calm, FontSize::body,
                                  render::Typeface::UiBold))
            + u' ' + spanOf(m_theme, shown, ColorRole::Text);
        if (const auto actual = now != nullptr ? conditionOf(*now) : shown;
            instant && actual != shown) {
            text += QStringLiteral("<br>")
                + spanOf(m_theme, tr("by now: %1").arg(actual), ColorRole::Cursor, FontSize::small);
        }
        const auto age = instant
            ? tr("%1 ago").arg(EventFormatter::durationText(seen.state.now - *instant))
            : tr("no news");
        html += twoEndsOf(text, spanOf(m_theme, age, ColorRole::Muted, FontSize::small));
    }
    return html;
}

void PerspectiveLabel::refresh()
{
    const auto observer = m_run.perspective().chosenObserver();
    setVisible(observer && m_run.trace());
    if (!observer || !m_run.trace()) {
        return;
    }
    const auto note = [this](const QString& text, ColorRole color) {
        return paragraphOf(spanOf(m_theme, text, color, FontSize::small));
    };
    auto html =
        twoEndsOf(spanOf(m_theme, tr("AS SEEN BY %1").arg(nameOf(observer)), ColorRole::Muted,
                         FontSize::tiny),
                  linkOf(QStringLiteral("0"),
                         spanOf(m_theme, tr("Show true states"), ColorRole::Calm, FontSize::small)),
                  0);
    if (const auto seen = m_run.perspective().current()) {
        html += paragraphOf(spanOf(m_theme, headlineOf(*seen), ColorRole::Text, FontSize::large,
                                   render::Typeface::UiBold));
        if (seen->hasGuessedCauses) {
            html += note(tr("Some causes in this trace are guessed, so the ages may be wrong."),
                         ColorRole::Cursor);
        }
        if (seen->lacksEvents) {
            html += note(tr("This trace may lack events, so newer news may have arrived."),
                         ColorRole::Cursor);
        }
        html +=
            rowsOf(*seen)
            + note(
                tr("Each node shows the latest state that a chain of messages could have carried "
                   "to %1. Timeouts, leases and closed connections inform %1 too.")
                    .arg(nameOf(observer)),
                ColorRole::Muted);
    }
    setText(html);
}

} // namespace lightcone::panels::causes
