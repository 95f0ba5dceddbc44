#include "engine/real/systems/haproxy/parts.h"

#include <fmt/format.h>

namespace lightcone::real::systems::haproxy {

namespace {

/// Checks that each write is executed at most once. Writes of other clients have no request id, and
/// are not checked.
class ExecutionChecker final : public Checker
{
public:
    explicit ExecutionChecker(const ClusterLayout& layout)
        : m_layout(&layout)
    {
    }

    void onEvent(EventId id, const trace::Event& event) override
    {
        const auto* write = node::payloadIf<Write>(event.payload.get());
        if (write == nullptr || event.kind != trace::Kind::Write || m_violation) {
            return;
        }
        const auto& done = std::get<Incremented>(*write);
        if (!done.request) {
            return;
        }
        const auto [first, isNew] =
            m_executions.try_emplace(done.request, Execution{id, event.node, event.at});
        if (isNew) {
            return;
        }
        const auto& earlier = first->second;
        m_violation = analysis::checkers::Verdict::violated(
            fmt::format("c{} asked once to increment {}; {} executed it at {}, and {} again at {}",
                        done.request.client.value - firstClient, done.key,
                        m_layout->siteOf(earlier.node).member.name, toText(earlier.at),
                        m_layout->siteOf(event.node).member.name, toText(event.at)),
            id);
        m_violation->earlier = earlier.event;
        m_violation->nodes = {earlier.node, event.node};
    }

    [[nodiscard]] std::vector<analysis::checkers::Verdict> verdicts() const override
    {
        return {m_violation ? *m_violation
                            : analysis::checkers::Verdict::holds(m_executions.size(),
                                                                 "no write was executed")};
    }

private:
    struct Execution
    {
        EventId event;
        NodeId node;
        Instant at;
    };

    const ClusterLayout* m_layout;
    std::map<RequestId, Execution> m_executions;
    std::optional<analysis::checkers::Verdict> m_violation;
};

} // namespace

std::unique_ptr<Checker> makeChecker(const ClusterLayout& layout)
{
    return std::make_unique<ExecutionChecker>(layout);
}

} // namespace lightcone::real::systems::haproxy
