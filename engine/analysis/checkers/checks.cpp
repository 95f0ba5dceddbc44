#include "engine/analysis/checkers/checks.h"

#include "engine/describe/text.h"
#include "engine/describe/utf8.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/event_text.h"

#include <algorithm>

namespace lightcone::analysis::checkers {
namespace {

/// Trace files store a suspect verdict as "not checked", with this prefix before the reason.
constexpr std::string_view suspectMark = "suspect: ";

} // namespace

VerdictStatus worstStatusOf(const std::vector<Check>& checks)
{
    auto worst = VerdictStatus::NotChecked;
    for (const auto& check : checks) {
        worst = std::max(worst, check.verdict.status());
    }
    return worst;
}

std::string recordedText(const Verdict& verdict)
{
    return verdict.status() == VerdictStatus::Suspect ? std::string(suspectMark) + verdict.text
                                                      : verdict.text;
}

trace::Event verdictEvent(const Verdict& verdict, std::uint16_t rule)
{
    trace::Event event{.cause = verdict.event, .tag = rule};
    event.kind = verdict.isViolated() ? trace::Kind::Violation : trace::Kind::Note;
    event.detail = verdict.isViolated() ? 0 : trace::notCheckedDetail;
    event.payload = verdict.explanation.steps.empty()
        ? node::makePayload(node::Text{describe::asUtf8(recordedText(verdict))})
        : node::makePayload(trace::Explanation(verdict.explanation));
    return event;
}

std::optional<Verdict> recordedVerdictOf(const trace::Event& event)
{
    if (event.kind == trace::Kind::Violation) {
        return Verdict::violated(trace::textOf(event), event.cause);
    }
    if (!trace::isNotChecked(event)) {
        return std::nullopt;
    }
    auto text = trace::textOf(event);
    return text.starts_with(suspectMark)
        ? Verdict::suspect(text.substr(suspectMark.size()), event.cause)
        : Verdict::notChecked(std::move(text), event.cause);
}

RecordedChecks::RecordedChecks(const trace::RunInfo& about)
    : m_countsResponses(trace::capabilitiesOf(about).hasWorkload)
    , m_countsLines(trace::capabilitiesOf(about).readsLines)
{
    for (const auto& card : about.card.invariants) {
        m_checks.push_back({card});
    }
}

void RecordedChecks::readEvents(const trace::Trace& trace, EventId last)
{
    trace::forEach(trace, EventId(m_last.value + 1), last,
                   [&](EventId id, const trace::Event& event) { observe(id, event); });
    m_last = std::max(m_last, last);
    m_coverage.readEvents(trace, m_last);
}

void RecordedChecks::observe(EventId id, const trace::Event& event)
{
    const bool counts = m_countsLines ? bool(event.node)
        : m_countsResponses           ? event.kind == trace::Kind::Reply
                                      : trace::isStep(event);
    m_examined += counts ? 1 : 0;
    auto verdict = event.tag < m_checks.size() ? recordedVerdictOf(event) : std::nullopt;
    if (!verdict) {
        return;
    }
    auto& check = m_checks[event.tag];
    if (!check.recorded || verdict->status() > check.verdict.status()) {
        check.verdict = std::move(*verdict).forRule(check.card.name);
        check.recorded = id;
    }
}

std::vector<Check> RecordedChecks::checks() const
{
    auto checks = m_checks;
    for (auto& check : checks) {
        if (!check.recorded) {
            check.verdict = Verdict::holds(m_examined).forRule(check.card.name);
        }
    }
    return m_coverage.markUntested(std::move(checks));
}

std::vector<Check> checksOf(const trace::Trace& trace)
{
    RecordedChecks recorded(trace.about());
    recorded.readEvents(trace, EventId(trace.size()));
    return recorded.checks();
}

} // namespace lightcone::analysis::checkers
