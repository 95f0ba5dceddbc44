#include "engine/protocols/load_balancer/operator_handler.h"

#include <algorithm>

namespace lightcone::protocols::load_balancer {
namespace {

/// The max number of clients whose newest change is remembered.
constexpr std::size_t maxOperators = 128;

} // namespace

/// Returns true if the change is new and meant for this node's tier. Otherwise refuses the request
/// or handles it as a duplicate, and returns false.
bool OperatorHandler::admitChange(Tier requested, RequestId id, Out& out) const
{
    if (tier() == requested) {
        return !handleDuplicate(id, out);
    }
    out.applies("refusesChange");
    out.refuse(id,
               requested == Tier::Balancers ? "expected a balancer to be asked, as in 'to lb1'"
                                            : "expected a backend to be asked, as in 'to b1'");
    return false;
}

/// Returns true if this change, or a newer change of the same client, was already made. A
/// repetition of the client's last change gets the same response.
bool OperatorHandler::handleDuplicate(RequestId id, Out& out) const
{
    const auto known = std::find_if(m_operated.begin(), m_operated.end(), [&](const auto& each) {
        return each.request.client == id.client;
    });
    if (known == m_operated.end() || known->request.sequence < id.sequence) {
        return false;
    }
    if (known->request == id) {
        out.applies("repeatsAnswer");
        replyToOperator(id, known->version, out);
    }
    return true;
}

/// Remembers the change as the client's last one, and responds.
void OperatorHandler::confirmChange(RequestId id, Out& out)
{
    std::erase_if(m_operated,
                  [&](const Operated& each) { return each.request.client == id.client; });
    m_operated.push_back({id, m_configuration.version});
    if (m_operated.size() > maxOperators) {
        m_operated.pop_front();
    }
    replyToOperator(id, m_configuration.version, out);
}

void OperatorHandler::replyToOperator(RequestId id, std::uint64_t version, Out& out) const
{
    if (tier() == Tier::Balancers) {
        out.reply(id, Configured{version});
    } else {
        out.reply(id, Condition{m_slow, m_failing});
    }
}

} // namespace lightcone::protocols::load_balancer
