#include "engine/protocols/load_balancer/configurator.h"

#include "engine/protocols/load_balancer/health.h"
#include "engine/protocols/load_balancer/operator_handler.h"
#include "engine/protocols/load_balancer/picker.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::load_balancer {
namespace {

/// The delay between two weight changes with Mistake::WeightsOneByOne.
constexpr Duration betweenWeights = std::chrono::milliseconds(50);

} // namespace

bool Configurator::isBackend(NodeId node, RequestId id, Out& out) const
{
    const auto& backends = m_topology.backends;
    if (std::find(backends.begin(), backends.end(), node) != backends.end()) {
        return true;
    }
    out.applies("refusesChange");
    out.refuse(id, "expected a backend such as b1");
    return false;
}

void Configurator::handleRequest(const Moment& moment, RequestId id, const Weigh& weigh, Out& out)
{
    if (!OperatorHandler(m_node).admitChange(Tier::Balancers, id, out)) {
        return;
    }
    if (const auto valid = validateWeights(weigh.weights, m_topology.backends.size()); !valid) {
        out.applies("refusesChange");
        out.refuse(id, valid.error().message);
        return;
    }
    auto changed = m_configuration;
    changed.version = nextVersion();
    if (hasBug(Mistake::WeightsOneByOne)) {
        m_weightsToCome = weigh.weights;
        m_configuration.version = changed.version;
        applyNextWeight(moment, out);
    } else {
        changed.weights = weigh.weights;
        out.applies("weighs", changed.version);
        applyConfiguration(moment, std::move(changed), out);
    }
    OperatorHandler(m_node).confirmChange(id, out);
}

void Configurator::applyNextWeight(const Moment& moment, Out& out)
{
    const auto place = m_configuration.weights.size() - m_weightsToCome.size();
    auto changed = m_configuration;
    changed.weights[place] = m_weightsToCome.front();
    m_weightsToCome.erase(m_weightsToCome.begin());
    applyConfiguration(moment, std::move(changed), out);
    if (!m_weightsToCome.empty()) {
        out.arm(Timer::Weigh, betweenWeights);
    }
}

void Configurator::handleRequest(const Moment& moment, RequestId id, const Drain& drain, Out& out)
{
    if (!OperatorHandler(m_node).admitChange(Tier::Balancers, id, out)
        || !isBackend(drain.backend, id, out)) {
        return;
    }
    out.applies("drains", drain.backend);
    auto changed = m_configuration;
    if (changed.drained.insert(drain.backend).second) { // Rule: drains
        changed.version = nextVersion();
        applyConfiguration(moment, std::move(changed), out);
    }
    OperatorHandler(m_node).confirmChange(id, out);
}

void Configurator::handleRequest(const Moment& moment, RequestId id, const Undrain& undrain,
                                 Out& out)
{
    if (!OperatorHandler(m_node).admitChange(Tier::Balancers, id, out)
        || !isBackend(undrain.backend, id, out)) {
        return;
    }
    out.applies("undrains", undrain.backend);
    auto changed = m_configuration;
    if (changed.drained.erase(undrain.backend) > 0) { // Rule: undrains
        changed.version = nextVersion();
        applyConfiguration(moment, std::move(changed), out);
    }
    OperatorHandler(m_node).confirmChange(id, out);
}

/// Applies a new configuration at once, and sends it to the other balancers. The messages wait
/// until the configuration is on disk.
void Configurator::applyConfiguration(const Moment& moment, Configuration configuration, Out& out)
{
    markChange(configuration, out);
    m_configuration = std::move(configuration);
    Picker(m_node).restartRoundRobin();
    out.write(m_configuration);
    out.note("works by version {}", m_configuration.version);
    for (const auto backend : m_topology.backends) {
        Health(m_node).updateStatus(moment, backend, out);
    }
    Health(m_node).markShortage(out);
    sendConfiguration(out);
}

/// Returns the next version number. No two balancers ever use the same number: with three
/// balancers, the first uses 1, 4, 7, … and the second uses 2, 5, 8, …
std::uint64_t Configurator::nextVersion() const
{
    const auto count = m_topology.balancers.size();
    const auto own = m_topology.indexInTier(self()) + 1;
    const auto rounds =
        m_configuration.version < own ? 0 : (m_configuration.version - own) / count + 1;
    return rounds * count + own;
}

/// Sends the configuration to the balancers that have not confirmed it. This is repeated with each
/// round of probes.
void Configurator::sendConfiguration(Out& out)
{
    if (m_configuration.version == 0) {
        return;
    }
    for (const auto peer : m_topology.balancers) {
        if (peer != self() && m_known[peer] < m_configuration.version) {
            out.send(peer, Configure{m_configuration});
        }
    }
}

void Configurator::onMessage(const Moment& moment, NodeId from, const Configure& reported, Out& out)
{
    const auto& backends = m_topology.backends;
    const auto& drained = reported.configuration.drained;
    if (!validateWeights(reported.configuration.weights, backends.size())
        || !std::includes(backends.begin(), backends.end(), drained.begin(), drained.end())) {
        out.ignoresBecause("the settings do not fit its backends");
        return;
    }
    // Apply only a newer version. A late message with an older version would undo a drain, or
    // restore old weights.
    if (reported.configuration.version > m_configuration.version) {
        m_weightsToCome.clear();
        out.disarm(Timer::Weigh);
        m_known[from] = reported.configuration.version;
        applyConfiguration(moment, reported.configuration, out);
    }
    out.applies("sharesSettings", m_configuration.version);
    out.send(from, Configured{reported.configuration.version});
}

void Configurator::onMessage(const Moment&, NodeId from, const Configured& known, Out& out)
{
    out.applies("notesShared");
    m_known[from] = std::max(m_known[from], known.version);
}

/// Marks the operator's request as the reason for the change. The request arrived either here or at
/// the balancer that passes the change on.
void Configurator::markChange(const Configuration& next, Out& out) const
{
    for (const auto backend : next.drained) {
        if (!m_configuration.drained.contains(backend)) {
            out.infers(subjects::backendStatus(Standing::Drained, backend), "outOfUse");
            out.learns(subjects::backendStatus(Standing::Drained, backend), "drained");
        }
    }
    if (next.weights != m_configuration.weights || !m_weightsToCome.empty()) {
        out.learns(subjects::weights, "weights");
    }
}

} // namespace lightcone::protocols::load_balancer
