#include "engine/scenario/interpreter/finished_run.h"

#include "engine/analysis/query/cluster.h"
#include "engine/scenario/interpreter/interpreter.h"
#include "engine/trace/capabilities.h"

#include <array>

namespace lightcone::scenario::interpreter {
namespace {

/// A RunPort that shows a finished run as it was at one event.
class FinishedRunPort final : public RunPort
{
public:
    explicit FinishedRunPort(const analysis::query::RecordedRun& past)
        : m_past(past)
    {
    }

    /// Moves to the event. If `nodes` is nullptr, the nodes' states are looked up when they are
    /// needed.
    void moveTo(EventId event, Instant now, const analysis::query::ClusterView* nodes = nullptr)
    {
        m_last = event;
        m_now = now;
        m_nodes = nodes;
    }

    [[nodiscard]] Instant now() const override { return m_now; }
    [[nodiscard]] EventId last() const override { return m_last; }
    trace::TracePtr trace() override { return m_past.trace; }

    const analysis::query::ClusterView& nodes() override
    {
        if (m_nodes == nullptr) {
            m_state = m_past.states != nullptr ? m_past.states->at(m_last) : trace::ClusterState();
            m_nodes = &m_recorded.emplace(m_state);
        }
        return *m_nodes;
    }

    [[nodiscard]] std::string timeSuffix() const override
    {
        return trace::capabilitiesOf(m_past.trace->about()).seesTimes ? RunPort::timeSuffix() : "";
    }

private:
    const analysis::query::RecordedRun& m_past;
    EventId m_last{};
    Instant m_now{};
    const analysis::query::ClusterView* m_nodes = nullptr;
    trace::ClusterState m_state;
    std::optional<analysis::query::RecordedCluster> m_recorded;
};

/// Returns the first kind of fault that the query asks about and the log never mentions; empty if
/// there is none. A log may omit faults, so their absence from the log proves nothing.
std::string_view unloggedFault(const analysis::query::Query& query,
                               const analysis::query::RecordedRun& past)
{
    using trace::Kind;
    struct Fault
    {
        Kind kind;
        std::string_view name;
        std::string_view state{};
    };
    constexpr std::array faults{Fault{Kind::Crash, "crash", "crashed"},
                                Fault{Kind::Crash, "crash", "up"},
                                Fault{Kind::Pause, "pause", "paused"},
                                Fault{Kind::Cut, "cut"},
                                Fault{Kind::Drop, "drop"},
                                Fault{Kind::Duplicate, "duplicate"}};
    if (!trace::capabilitiesOf(past.trace->about()).readsLines) {
        return {};
    }
    for (const auto& fault : faults) {
        bool lacks =
            query.mentions(fault.name) || (!fault.state.empty() && query.mentions(fault.state));
        for (EventId id(1); lacks && id <= past.last; ++id.value) {
            lacks = (*past.trace)[id].kind != fault.kind;
        }
        if (lacks) {
            return fault.name;
        }
    }
    return {};
}

} // namespace

Result<LineReport> checkFinishedRun(parser::Expect expect, const analysis::query::RecordedRun& past)
{
    using When = parser::Expect::Kind;
    const auto& trace = *past.trace;
    auto query = analysis::query::Query::parse(
        expect.query.text,
        analysis::query::QueryContext::forRun(trace.about(), analysis::query::Scope::Both));
    if (!query) {
        return query.error();
    }
    auto text = toText(parser::Statement(expect));
    expect.kind = expect.kind == When::Now && query->usesEvents() ? When::Eventually : expect.kind;
    const std::array lines{parser::PlannedLine{{.statement = expect}, std::move(text), *query}};
    Interpreter script(lines, {.maxWait = Duration::max()});
    FinishedRunPort run(past);
    const auto isOpen = [&] { return script.lines().front().status == LineState::Status::Waiting; };
    const auto end = past.last ? trace[past.last].at : Instant{};
    if (expect.kind == When::Now) {
        run.moveTo(past.last, end);
    }
    script.performLine(run);
    if (isOpen()) {
        analysis::query::forEachEvent(
            *query, past, [&](EventId id, const analysis::query::ClusterView& nodes, bool changed) {
                if (const auto deadline = script.deadline(run.now());
                    deadline && deadline->at < trace[id].at) {
                    run.moveTo(run.last(), deadline->at);
                    script.handleDeadline(deadline->line, run);
                    return false;
                }
                run.moveTo(id, trace[id].at, &nodes);
                if (changed || query->usesEvents()) {
                    script.observe(run);
                }
                return isOpen();
            });
    }
    if (isOpen()) {
        run.moveTo(past.last, end);
        script.finish(run);
    }
    auto report = std::move(script.report(true).front());
    const bool claimsAbsence = report.status == LineReport::Status::Passed
        && (expect.kind == When::Always || expect.kind == When::Never);
    if (const auto fault = claimsAbsence ? unloggedFault(*query, past) : ""; !fault.empty()) {
        report.status = LineReport::Status::NotChecked;
        report.verdict = analysis::checkers::Verdict::holds(
            0, fmt::format("the files mention no {}, but a log need not mention one", fault));
    }
    return report;
}

} // namespace lightcone::scenario::interpreter
