#include "engine/real/systems/haproxy/parts.h"

#include <deque>

namespace lightcone::real::systems::haproxy {

namespace {

using trace::Kind;

/// Returns the id of the request that an event belongs to. Returns an empty id for a health check,
/// and nullopt for a request of a client outside Lightcone.
std::optional<RequestId> requestOf(const trace::Event& event)
{
    auto request = event.request;
    if (const auto* write = node::payloadIf<Write>(event.payload.get())) {
        request = std::get<Incremented>(*write).request;
    } else if (const auto* message = node::payloadIf<Message>(event.payload.get())) {
        const auto* forward = std::get_if<Forward>(message);
        const auto* response = std::get_if<Response>(message);
        if (forward == nullptr && response == nullptr) {
            return RequestId{};
        }
        request = forward != nullptr ? forward->request : response->request;
    }
    return request ? std::optional(request) : std::nullopt;
}

/// Finds the causes of events by the request id in each message. It also adds a request to the
/// backend's queue at the Deliver event, because the backend itself reads the request only later.
class RequestObserver final : public MessageObserver
{
public:
    explicit RequestObserver(const ClusterLayout& layout)
        : m_concurrency(parametersOf(layout).concurrency)
        , m_states(layout.sites.size())
    {
    }

    NodeId onEvent(const trace::Event& event) override
    {
        if (event.kind == Kind::Start || event.kind == Kind::Restart) {
            m_states[event.node.value - 1] = {event.node == balancerId ? Role::Balancer
                                                                       : Role::Backend};
            return event.node;
        }
        const auto* message = node::payloadIf<Message>(event.payload.get());
        const auto* forward = message != nullptr ? std::get_if<Forward>(message) : nullptr;
        if (event.kind != Kind::Deliver || forward == nullptr) {
            return {};
        }
        auto& state = m_states[event.node.value - 1];
        state.jobs.push_back({forward->request, forward->key, event.at});
        state.queue = state.jobs.size();
        state.atWork = std::min(state.queue, m_concurrency);
        return event.node;
    }

    void onRecorded(EventId id, const trace::Event& event) override
    {
        constexpr std::size_t maxRemembered = 16'384;
        const auto request = trace::isStep(event) ? requestOf(event) : std::nullopt;
        if (!request || (!*request && event.node == balancerId)) {
            return;
        }
        const RequestAtNode place{event.node, *request};
        if (m_newest.insert_or_assign(place, id).second && *request) {
            m_order.push_back(place);
        }
        if (m_order.size() > maxRemembered) {
            m_newest.erase(m_order.front());
            m_order.pop_front();
        }
    }

    [[nodiscard]] EventId causeOf(const trace::Event& event) const override
    {
        const auto request = requestOf(event);
        const auto found = request ? m_newest.find({event.node, *request}) : m_newest.end();
        return found != m_newest.end() ? found->second : EventId();
    }

    /// Takes over a polled state. A queued request keeps its delivery time as `arrived`, because
    /// the board identifies the request by that time.
    void onPoll(NodeId id, const describe::Value& value, Instant /*asked*/) override
    {
        auto state = describe::fromValue<State>(value).value();
        const auto& before = m_states[id.value - 1].jobs;
        auto next = before.begin();
        for (auto& job : state.jobs) {
            const auto same = std::find_if(next, before.end(), [&](const Job& each) {
                return each.request == job.request && each.key == job.key;
            });
            if (same != before.end()) {
                job.arrived = same->arrived;
                next = same + 1;
            }
        }
        m_states[id.value - 1] = std::move(state);
    }

    [[nodiscard]] describe::Value stateOf(NodeId id) const override
    {
        return describe::toValue(m_states[id.value - 1]);
    }

private:
    using RequestAtNode = std::pair<NodeId, RequestId>;

    std::uint64_t m_concurrency;
    std::vector<State> m_states;
    std::map<RequestAtNode, EventId> m_newest; ///< the newest delivery of a request to a member
    std::deque<RequestAtNode> m_order;
};

} // namespace

std::unique_ptr<MessageObserver> makeObserver(const ClusterLayout& layout)
{
    return std::make_unique<RequestObserver>(layout);
}

} // namespace lightcone::real::systems::haproxy
