#include "engine/protocols/load_balancer/operator_handler.h"

#include <algorithm>

namespace lightcone::protocols::load_balancer {
namespace {

constexpr std::size_t maxOperators = 128; ///< clients whose newest change is remembered

} // namespace

/// Whether the change is new and for this tier. Otherwise it has been dealt with.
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

/// Whether this change was already made, or a newer one of the same client: then the request is an
/// old copy.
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

/// Answers the client and closes its request.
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
