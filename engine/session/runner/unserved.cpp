#include "engine/session/runner/unserved.h"

#include "engine/analysis/requests/request_model.h"
#include "engine/describe/text.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <tuple>
#include <utility>
#include <variant>

namespace lightcone::session {
namespace {

using trace::Event;
using trace::Kind;

/// A scenario line that issued client requests. It is looked up by its Act event.
struct RequestLine
{
    const scenario::parser::PlannedLine* line = nullptr;
    bool isLoad = false;
    bool begun = false; ///< a client has started one of its requests
};

class UnservedRequestFinder
{
public:
    UnservedRequestFinder(const ScenarioRunner& run, const trace::Trace& trace)
        : m_run(&run)
        , m_trace(&trace)
    {
        const auto& plan = run.plan();
        for (std::size_t i = 0; i < plan.lines.size(); ++i) {
            if (run.lines()[i].status == scenario::interpreter::LineState::Status::Done
                && std::holds_alternative<scenario::parser::Act>(plan.lines[i].line.statement)) {
                add(plan.lines[i], actBefore(run.lines()[i].at));
            }
        }
        const auto& interventions = *run.interventions();
        for (std::size_t i = 0; i < run.interventionsDone(); ++i) {
            add(interventions[i], EventId(interventions[i].line.when->event.value + 1));
        }
    }

    std::vector<UnservedRequest> find()
    {
        const analysis::requests::RequestModel model(*m_trace);
        for (const auto& request : model.ended()) {
            see(request);
        }
        for (const auto& request : model.open()) {
            see(request);
        }
        for (const auto& [act, asking] : m_requestLines) {
            if (!asking.begun && !asking.isLoad) {
                count(act, {UnservedRequest::Outcome::Queued}, act,
                      "its client was busy with an older request when the run ended");
            }
        }
        std::ranges::sort(m_found, {}, &UnservedRequest::event);
        return std::move(m_found);
    }

private:
    /// Returns the last Act event at or before `event`. The immediate effects of an act follow the
    /// act directly in the trace.
    [[nodiscard]] EventId actBefore(EventId event) const
    {
        while (event && (*m_trace)[event].kind != Kind::Act) {
            --event.value;
        }
        return event;
    }

    void add(const scenario::parser::PlannedLine& line, EventId act)
    {
        const auto* statement = std::get_if<scenario::parser::Act>(&line.line.statement);
        const auto* load =
            statement != nullptr ? std::get_if<scenario::parser::Load>(statement) : nullptr;
        const bool asks = statement != nullptr
            && (std::holds_alternative<scenario::parser::Request>(*statement) || load != nullptr);
        if (!asks || !act || act.value > m_trace->size()) {
            return;
        }
        // A failed intervention has no Act event.
        const auto& event = (*m_trace)[act];
        const auto* text = node::payloadIf<node::Text>(event.payload.get());
        if (event.kind == Kind::Act && text != nullptr && text->text == line.text) {
            m_requestLines[act] = {&line, load != nullptr};
        }
    }

    void see(const analysis::requests::Request& request)
    {
        const auto act = (*m_trace)[request.first].cause;
        const auto asking = m_requestLines.find(act);
        if (asking == m_requestLines.end() || !request.begin) {
            return;
        }
        asking->second.begun = true;
        if (request.isOpen()) {
            if (!asking->second.isLoad
                || m_run->now() - request.begun > m_run->plan().settings.client().timeout) {
                count(act, {UnservedRequest::Outcome::Pending}, request.begin,
                      "no node had responded when the run ended");
            }
        } else if (request.outcome != analysis::requests::Outcome::Succeeded) {
            UnservedRequest unserved;
            unserved.outcome = request.isDone()           ? UnservedRequest::Outcome::Failed
                : request.answer == node::Answer::Refused ? UnservedRequest::Outcome::Refused
                : request.hasResponse()                   ? UnservedRequest::Outcome::Redirected
                                                          : UnservedRequest::Outcome::TimedOut;
            unserved.responder =
                request.responder ? m_trace->about().nameOf(request.responder) : std::string();
            auto why = whyOf(request.answer, (*m_trace)[request.end]);
            if (request.isDone()) {
                unserved.failure = m_trace->about().card.pictures.failures[request.failure].words;
                why.insert(0,
                           asking->second.isLoad ? "the first response was " : "the response was ");
            }
            count(act, std::move(unserved), request.end, std::move(why));
        }
    }

    [[nodiscard]] std::string whyOf(node::Answer answer, const Event& event) const
    {
        if (answer == node::Answer::Unknown && event.peer) {
            return std::string(node::lostSession);
        }
        if (answer == node::Answer::Unknown || !event.payload) {
            return fmt::format("no response within {}: the request may or may not take effect",
                               lightcone::toText(m_run->plan().settings.client().patience));
        }
        if (const auto* refusal = node::payloadIf<node::Refusal>(event.payload.get())) {
            return refusal->reason;
        }
        if (const auto* redirect = node::payloadIf<node::Redirect>(event.payload.get())) {
            return redirect->to
                ? "the request was redirected to " + m_trace->about().nameOf(redirect->to)
                : std::string("the request was redirected to another node");
        }
        return describe::brief(event.payload->describe(), m_trace->about().names());
    }

    void count(EventId act, UnservedRequest unserved, EventId event, std::string why)
    {
        // Group failed requests by the name of the failure, because the full replies differ in
        // their values.
        const auto& likeness = unserved.failure.empty() ? why : unserved.failure;
        const auto [known, isNew] = m_groups.try_emplace(
            {act, unserved.outcome, unserved.responder, likeness}, m_found.size());
        if (!isNew) {
            auto& group = m_found[known->second];
            ++group.operations;
            group.event = std::min(group.event, event);
            return;
        }
        const auto& line = *m_requestLines.at(act).line;
        unserved.line = line.line.position.line;
        unserved.text = line.text;
        unserved.event = event;
        unserved.why = std::move(why);
        m_found.push_back(std::move(unserved));
    }

    const ScenarioRunner* m_run;
    const trace::Trace* m_trace;
    std::map<EventId, RequestLine> m_requestLines;
    std::map<std::tuple<EventId, UnservedRequest::Outcome, std::string, std::string>, std::size_t>
        m_groups;
    std::vector<UnservedRequest> m_found;
};

} // namespace

std::vector<UnservedRequest> unservedRequestsOf(const ScenarioRunner& run,
                                                const trace::Trace& trace)
{
    return UnservedRequestFinder(run, trace).find();
}

} // namespace lightcone::session
