#include "engine/analysis/metrics/divergence.h"

#include "engine/analysis/requests/request_model.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

namespace lightcone::analysis::metrics {

namespace {

/// The requests, leaders and failed checks of one run, which are compared with those of another.
struct RunOutcomes
{
    RunOutcomes(const trace::Trace& whole, ExpectationMode checked)
        : trace(whole)
        , expectations(checked)
        , last(whole.size())
    {
        for (const auto& request : requests::RequestModel(trace, last).requests()) {
            calls[trace[request.begin].node].push_back(request);
        }
        forEach(trace, EventId(1), last,
                [this](EventId id, const trace::Event& event) { take(id, event); });
        const auto& lanes = trace.lanes();
        for (std::uint64_t i = 0; i < lanes.size() && lanes[i].event <= last; ++i) {
            const auto& change = lanes[i];
            if (change.life != trace::Life::Up || change.tone != describe::Tone::Strong
                || change.epoch == 0) {
                continue;
            }
            auto& list = leaders[change.role];
            if (list.empty()
                || (list.back().node != change.node && list.back().epoch <= change.epoch)) {
                list.push_back(change);
            }
        }
    }

    void take(EventId id, const trace::Event& event)
    {
        using trace::Kind;
        if (event.kind == Kind::Violation) {
            failures.emplace(std::to_string(event.tag), id);
        } else if (event.kind == Kind::Expect && event.detail == 0
                   && expectations == ExpectationMode::Compared) {
            failures.emplace(content(id), id);
        }
    }

    [[nodiscard]] Bytes content(EventId id) const
    {
        Bytes bytes;
        if (const auto& payload = trace[id].payload) {
            payload->encode(bytes);
        }
        return bytes;
    }

    /// Returns the request's duration. A pending request counts up to the end of the run.
    [[nodiscard]] Duration waited(const requests::Request& call) const
    {
        return trace[call.end ? call.end : last].at - trace[call.begin].at;
    }

    const trace::Trace& trace;
    ExpectationMode expectations;
    EventId last;
    std::map<NodeId, std::vector<requests::Request>> calls; ///< by client
    std::map<std::uint16_t, std::vector<trace::LaneChange>> leaders; ///< by role
    std::map<std::string, EventId> failures;
};

class DivergenceSearch
{
public:
    DivergenceSearch(const trace::Trace& left, const trace::Trace& right,
                     ExpectationMode expectations)
        : m_left(left, expectations)
        , m_right(right, expectations)
        , m_sameKind(left.about().card.id == right.about().card.id)
    {
    }

    std::vector<Divergence> result()
    {
        for (const auto& [client, calls] : m_left.calls) {
            const auto& others = m_right.calls[client];
            for (std::size_t i = 0; i < std::min(calls.size(), others.size()); ++i) {
                compareCalls(calls[i], others[i]);
            }
        }
        if (m_sameKind) {
            compareLeaders();
            compareFailures();
        }
        std::ranges::stable_sort(m_found, {}, &Divergence::at);
        return m_found;
    }

private:
    using Kind = Divergence::Kind;

    void offer(Kind kind, EventId left, EventId right, const std::string& role = {})
    {
        const auto at = std::min(left ? m_left.trace[left].at : Instant::max(),
                                 right ? m_right.trace[right].at : Instant::max());
        const auto known = std::ranges::find(m_found, kind, &Divergence::kind);
        if (known == m_found.end()) {
            m_found.push_back({kind, {left, right}, at, role});
        } else if (at < known->at) {
            *known = {kind, {left, right}, at, role};
        }
    }

    void compareCalls(const requests::Request& left, const requests::Request& right)
    {
        if (m_sameKind && m_left.content(left.begin) != m_right.content(right.begin)) {
            return;
        }
        if (!left.end || !right.end) {
            // A run may simply end just before a response. So a pending request counts as a
            // divergence only if it has waited more than ten times as long as the request took in
            // the other run.
            constexpr int timeout = 10;
            if ((left.end && m_right.waited(right) / timeout > m_left.waited(left))
                || (right.end && m_left.waited(left) / timeout > m_right.waited(right))) {
                offer(Kind::Outcome, left.end, right.end);
            }
            return;
        }
        if (left.answer != right.answer || (!m_sameKind && left.outcome != right.outcome)) {
            offer(Kind::Outcome, left.end, right.end);
        } else if (m_sameKind && left.isDone()
                   && m_left.content(left.end) != m_right.content(right.end)) {
            offer(Kind::Response, left.end, right.end);
        }
    }

    void compareLeaders()
    {
        const auto& state = m_left.trace.about().card.state;
        if (!state) {
            return;
        }
        const auto field =
            std::ranges::find(state->fields, describe::Facet::Role, &describe::FieldShape::facet);
        for (std::size_t role = 0;
             field != state->fields.end() && role < field->shape->enumerators.size(); ++role) {
            const auto& left = m_left.leaders[static_cast<std::uint16_t>(role)];
            const auto& right = m_right.leaders[static_cast<std::uint16_t>(role)];
            const auto [one, other] = std::ranges::mismatch(
                left, right, {}, &trace::LaneChange::node, &trace::LaneChange::node);
            if (one != left.end() || other != right.end()) {
                offer(Kind::Leader, one != left.end() ? one->event : EventId{},
                      other != right.end() ? other->event : EventId{},
                      field->shape->enumerators[role].name);
            }
        }
    }

    void compareFailures()
    {
        for (const auto& [what, event] : m_left.failures) {
            if (!m_right.failures.contains(what)) {
                offer(Kind::FailedCheck, event, {});
            }
        }
        for (const auto& [what, event] : m_right.failures) {
            if (!m_left.failures.contains(what)) {
                offer(Kind::FailedCheck, {}, event);
            }
        }
    }

    RunOutcomes m_left;
    RunOutcomes m_right;
    bool m_sameKind;
    std::vector<Divergence> m_found;
};

} // namespace

std::vector<Divergence> divergencesOf(const trace::Trace& left, const trace::Trace& right,
                                      ExpectationMode expectations)
{
    return DivergenceSearch(left, right, expectations).result();
}

} // namespace lightcone::analysis::metrics
