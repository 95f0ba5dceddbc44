#include "engine/session/runner/sweep.h"

#include "engine/analysis/requests/request_model.h"
#include "engine/describe/text.h"
#include "engine/language/plural.h"
#include "engine/scenario/parser/binding.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/trace/formats/text/event_text_formatter.h"

#include <algorithm>
#include <fmt/format.h>
#include <optional>
#include <utility>

namespace lightcone::session {
namespace {

/// A point in the fault-free run at which a node could crash.
struct CrashPoint
{
    EventId after{};
    EventId event{}; ///< the event of the last step, for the report
    NodeId victim{};
};

/// Measures for how long each column's query holds during a run.
class SweepMeter
{
public:
    explicit SweepMeter(const SweepRequest& request)
        : m_request(&request)
        , m_held(request.durationColumns.size(), false)
        , m_lasted(request.durationColumns.size())
    {
    }

    void sample(const ScenarioRunner& run)
    {
        for (std::size_t i = 0; i < m_held.size(); ++i) {
            m_lasted[i] += m_held[i] ? run.now() - m_since : Duration{};
            m_held[i] = holds(m_request->durationColumns[i], run);
        }
        m_since = run.now();
    }

    /// Returns true if the column's query holds now. Stores the first evaluation error.
    bool holds(const SweepColumn& column, const ScenarioRunner& run)
    {
        const auto answer = column.query.evaluateOn(run.cluster());
        if (!answer && !m_problem) {
            m_problem = fail(fmt::format("'{}' cannot be evaluated at {}: {}", column.query.text(),
                                         toText(run.now()), answer.error().message));
        }
        return answer && *answer;
    }

    /// Returns the first error that occurred while a column's query was evaluated.
    [[nodiscard]] const std::optional<Error>& problem() const { return m_problem; }
    [[nodiscard]] const std::vector<Duration>& lasted() const { return m_lasted; }

private:
    const SweepRequest* m_request;
    std::vector<bool> m_held;
    std::vector<Duration> m_lasted;
    Instant m_since{};
    std::optional<Error> m_problem;
};

/// Adds the request outcomes and the counts of messages and forced writes to the row.
void count(const trace::Trace& trace, SweepRow& row)
{
    const describe::NodeNames names = trace.about().names();
    for (const auto& request : analysis::requests::RequestModel(trace).requests()) {
        if (request.isDone() && trace[request.end].payload) {
            row.outcomes.push_back(describe::brief(trace[request.end].payload->describe(), names));
        } else {
            row.outcomes.emplace_back(request.isOpen() ? "no answer"
                                                       : describe::nameOf(request.answer));
        }
    }
    bool counts = row.outcomes.empty();
    trace::forEach(trace, EventId(1), EventId(trace.size()), [&](EventId, const auto& event) {
        using trace::Kind;
        if (event.kind == Kind::Request) {
            counts = true;
        } else if (counts && event.kind == Kind::Send) {
            const auto channel = static_cast<trace::Channel>(event.detail);
            row.messages += channel == trace::Channel::Message ? 1 : 0;
        } else if (counts && event.kind == Kind::Write) {
            const auto sync = static_cast<node::Sync>(event.detail);
            row.forcedWrites += sync == node::Sync::Forced ? 1 : 0;
        }
    });
}

class Sweeper
{
public:
    Sweeper(scenario::parser::PlanPtr plan, const SweepRequest& request, const Progress& work)
        : m_plan(std::move(plan))
        , m_request(&request)
        , m_work(&work)
    {
    }

    Result<std::vector<SweepRow>> run()
    {
        const auto crash = readAct(*m_plan, "crash " + m_request->target);
        if (!crash) {
            return fail("no node to crash: " + crash.error().message);
        }
        std::vector<SweepRow> rows;
        std::vector<CrashPoint> moments;
        {
            TracedSimulation simulation(m_plan);
            auto row = undisturbed(simulation,
                                   std::get<scenario::parser::Act>(crash->line.statement), moments);
            if (!row) {
                return row.error();
            }
            rows.push_back(std::move(*row));
            const trace::formats::EventTextFormatter formatter(simulation.trace()->about());
            for (const auto& moment : moments) {
                const auto& event = (*simulation.trace())[moment.event];
                SweepRow row;
                row.victim = moment.victim;
                row.after = moment.after;
                row.at = event.at;
                row.eventText = formatter.name(event.node) + " " + formatter.sentence(event);
                rows.push_back(std::move(row));
            }
        }
        if (moments.empty()) {
            return fail("no crash point was found: " + m_request->target + " takes no step");
        }
        for (std::size_t i = 1; i < rows.size(); ++i) {
            m_work->describe(
                fmt::format("{} of {}", i, language::counted(rows.size() - 1, "crash", "crashes")));
            if (m_work->cancelled()) {
                return fail("cancelled");
            }
            if (auto done = disturbed(rows[i]); !done) {
                return done.error();
            }
        }
        return rows;
    }

private:
    Result<SweepRow> undisturbed(TracedSimulation& simulation, const scenario::parser::Act& crash,
                                 std::vector<CrashPoint>& moments) const
    {
        SweepMeter gauge(*m_request);
        std::optional<std::size_t> firstAsked;
        // The crash point of a request that arrived while the nodes were booting. It is added once
        // they have booted.
        std::optional<CrashPoint> early;
        while (!simulation.run().isOver()) {
            const auto before = simulation.run().last();
            if (!simulation.advance()) {
                break;
            }
            gauge.sample(simulation.run());
            if (early) {
                if (!simulation.run().isBooting()) {
                    add(moments, simulation.run(), early->event, early->victim);
                    early.reset();
                }
                continue;
            }
            const auto action =
                scenario::parser::actionOf(crash, {m_plan.get(), &simulation.run().cluster()});
            const auto* victim = action ? std::get_if<sim::Crash>(&*action) : nullptr;
            if (victim == nullptr) {
                continue; // No node matches at this moment.
            }
            const auto reported = eventOf(*simulation.trace(), before, victim->node, !firstAsked);
            if (!reported) {
                continue;
            }
            if (!firstAsked && (*simulation.trace())[*reported].kind == trace::Kind::Request) {
                firstAsked = moments.size();
                if (simulation.run().isBooting()) {
                    early = {{}, *reported, victim->node};
                    continue;
                }
            }
            add(moments, simulation.run(), *reported, victim->node);
        }
        moments.erase(moments.begin(),
                      moments.begin() + static_cast<std::ptrdiff_t>(firstAsked.value_or(0)));
        SweepRow row;
        if (auto done = finish(simulation, gauge, row); !done) {
            return done.error();
        }
        return row;
    }

    /// Adds a crash point at the run's current position, if the node can crash now.
    static void add(std::vector<CrashPoint>& moments, const ScenarioRunner& run, EventId event,
                    NodeId victim)
    {
        if (!run.simulation().whyNot(sim::Crash{victim})) {
            moments.push_back({run.last(), event, victim});
        }
    }

    /// Returns the first event after `before` that creates a new crash point: a step of the node or
    /// a sync of its disk. If `requests` is true, a client request also counts.
    static std::optional<EventId> eventOf(const trace::Trace& trace, EventId before, NodeId node,
                                          bool requests)
    {
        for (auto number = before.value + 1; number <= trace.size(); ++number) {
            const auto& event = trace[EventId(number)];
            const bool own =
                event.node == node && (trace::isStep(event) || event.kind == trace::Kind::Sync);
            if (own || (requests && event.kind == trace::Kind::Request)) {
                return EventId(number);
            }
        }
        return std::nullopt;
    }

    Result<void> disturbed(SweepRow& row) const
    {
        TracedSimulation simulation(m_plan);
        SweepMeter gauge(*m_request);
        while (simulation.run().last() < row.after && simulation.advance()) {
            gauge.sample(simulation.run());
        }
        const auto name = m_plan->about.nameOf(row.victim);
        if (auto done = act(simulation, "crash " + name); !done) {
            return done;
        }
        gauge.sample(simulation.run());
        if (m_request->downtime > Duration::zero()) {
            advanceUntil(simulation, gauge, simulation.run().now() + m_request->downtime);
            const auto restart = readAct(*m_plan, "restart " + name);
            if (restart && !simulation.run().whyNot(*restart)) {
                if (auto done = act(simulation, "restart " + name); !done) {
                    return done;
                }
                gauge.sample(simulation.run());
            }
        }
        while (!simulation.run().isOver() && simulation.advance()) {
            gauge.sample(simulation.run());
        }
        return finish(simulation, gauge, row);
    }

    Result<void> act(TracedSimulation& simulation, const std::string& text) const
    {
        auto line = readAct(*m_plan, text);
        return line ? simulation.intervene(std::move(*line)) : line.error();
    }

    static void advanceUntil(TracedSimulation& simulation, SweepMeter& gauge, Instant until)
    {
        for (auto next = simulation.nextAt(); next && *next <= until; next = simulation.nextAt()) {
            if (!simulation.advance()) {
                break;
            }
            gauge.sample(simulation.run());
        }
        simulation.waitUntil(until);
    }

    Result<void> finish(TracedSimulation& simulation, SweepMeter& gauge, SweepRow& row) const
    {
        advanceUntil(simulation, gauge, simulation.run().now() + m_request->settle);
        gauge.sample(simulation.run());
        row.durations = gauge.lasted();
        for (const auto& column : m_request->endColumns) {
            row.endValues.push_back(gauge.holds(column, simulation.run()));
        }
        row.failures = simulation.run().failures();
        row.lines = simulation.run().report();
        count(*simulation.trace(), row);
        return gauge.problem() ? Result<void>(*gauge.problem()) : Result<void>();
    }

    scenario::parser::PlanPtr m_plan;
    const SweepRequest* m_request;
    const Progress* m_work;
};

} // namespace

Result<SweepColumn> sweepColumn(const scenario::parser::Plan& plan, std::string_view text)
{
    const auto colon = text.find(": ");
    const auto question = colon == std::string_view::npos ? text : text.substr(colon + 2);
    auto query = analysis::query::Query::parse(
        question,
        analysis::query::QueryContext::forRun(plan.about, analysis::query::Scope::Cluster));
    if (!query) {
        return query.error();
    }
    return SweepColumn{std::string(text.substr(0, colon)), std::move(*query)};
}

Result<std::vector<SweepRow>> sweep(const scenario::parser::PlanPtr& plan,
                                    const SweepRequest& request, const Progress& work)
{
    return Sweeper(plan, request, work).run();
}

} // namespace lightcone::session
