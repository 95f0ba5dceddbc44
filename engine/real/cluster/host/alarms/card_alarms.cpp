#include "engine/real/cluster/host/alarms/card_alarms.h"

#include "engine/describe/text.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/host/alarms/needs.h"
#include "engine/trace/card_evaluator.h"
#include "engine/trace/card_rows.h"

#include <utility>

namespace lightcone::real::cluster {
namespace {

using trace::fieldPathOf;

std::string filledAlarm(std::string_view pattern, const trace::CardEvaluator& scope,
                        const std::string& subject)
{
    std::string text;
    while (!pattern.empty()) {
        text += trace::takeUpTo(pattern, "{");
        if (const auto path = trace::takeUpTo(pattern, "}"); !path.empty()) {
            text += path == "subject" ? subject : scope.textAt(path).value_or("?");
        }
    }
    return text;
}

} // namespace

CardAlarms::CardAlarms(const node::Card& card, const node::Setup& setup, NodeId self)
{
    m_about.members = setup.members;
    m_about.parameters = setup.parameters;
    for (const auto& row : card.pictures.episodes) {
        if (!fieldPathOf(row, "alarm").empty()
            && trace::CardEvaluator(m_about, &setup.parameters).holds(row.when)
            && trace::CardEvaluator(m_about, nullptr, self).holds(fieldPathOf(row, "among"))) {
            const auto after = parseDuration(fieldPathOf(row, "after"));
            m_rules.push_back({row, after ? *after : Duration::zero()});
        }
    }
}

void CardAlarms::tick(const node::Node& node, Instant now)
{
    if (now < m_next) {
        return;
    }
    const auto begun = steadyNow();
    m_found.clear();
    for (auto& row : m_rules) {
        evaluateRule(row, node, now);
    }
    m_next = now
        + std::clamp<Duration>(100 * (steadyNow() - begun), std::chrono::milliseconds(450),
                               std::chrono::seconds(5));
}

/// Evaluates one alarm rule of the card. A rule raises at most one alarm, for the first match that
/// has lasted for at least `row.after`.
void CardAlarms::evaluateRule(AlarmRule& row, const node::Node& node, Instant now)
{
    const auto& card = row.card;
    const auto before = std::exchange(row.since, {});
    const auto place = m_found.size();
    int cases = 0;
    const auto note = [&](const describe::Value& value, const std::string& subject) {
        const trace::CardEvaluator scope(m_about, &value);
        const auto key = subject + filledAlarm(fieldPathOf(card, "same"), scope, {});
        const auto known = before.find(key);
        const auto since = row.since[key] = known != before.end() ? known->second : now;
        cases += now - since >= row.after ? 1 : 0;
        if (now - since >= row.after
            && !std::ranges::contains(m_found, card.name, &trace::Symptom::name)) {
            m_found.push_back({.name = card.name,
                               .text = filledAlarm(fieldPathOf(card, "alarm"), scope, subject)});
        }
    };
    const auto none = fieldPathOf(card, "none");
    const auto field = node.field(fieldPathOf(card, "each"));
    const auto& elements = trace::elementsOf(field.exists() ? &field : nullptr);
    const std::size_t step = field.exists() && field.kind() == describe::ShapeKind::Map ? 2 : 1;
    if (const auto fewer = fieldPathOf(card, "fewer"); !fewer.empty()) {
        const trace::CardEvaluator parameters(m_about, &m_about.parameters);
        if (std::cmp_less(elements.size() / step,
                          sumOf(fewer, parameters, std::ssize(m_about.members)))) {
            note({}, {});
        }
        return;
    }
    for (auto i = step - 1; i < elements.size(); i += step) {
        if (!trace::CardEvaluator(m_about, &elements[i])
                 .holds(none.empty() ? fieldPathOf(card, "state") : none)) {
            continue;
        }
        if (!none.empty()) {
            return;
        }
        note(elements[i], step == 2 ? describe::toText(elements[i - 1], m_about.names()) : "");
    }
    if (!none.empty() && !elements.empty()) {
        note({}, {});
    }
    if (cases > 1 && place < m_found.size()) {
        m_found[place].text += " (and " + std::to_string(cases - 1) + " more)";
    }
}

void CardAlarms::addTo(NodeStatus& status) const
{
    for (const auto& each : m_found) {
        addCondition(status, each);
    }
}

} // namespace lightcone::real::cluster
