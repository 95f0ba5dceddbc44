#include "engine/real/programs/challenges/prober.h"

#include <utility>

namespace lightcone::real::programs {

namespace {

constexpr std::uint32_t minProbeRounds = 2; ///< one round to write and one to read back
constexpr Duration probePause = std::chrono::milliseconds(250);

} // namespace

Prober::Prober(std::unique_ptr<TargetChecker> checker, Duration timeout, WorkloadClients& clients,
               ProgramCluster& cluster, Journal& journal)
    : m_checker(std::move(checker))
    , m_timeout(timeout)
    , m_clients(&clients)
    , m_cluster(&cluster)
    , m_journal(&journal)
{
    clients.setObserver(
        [checker = m_checker.get()](const WorkloadOperation& operation, bool isProbe) {
            checker->onRequestEnded(operation, isProbe);
        });
}

bool Prober::advance()
{
    const auto now = m_journal->activeTime();
    if (m_over || m_clients->busy() || (m_due != Instant::max() && now < m_due)) {
        return m_over;
    }
    const bool hasPaused = std::exchange(m_due, Instant::max()) != Instant::max();
    const bool isolates = m_checker->isolatesNodes();
    auto probes = m_checker->nextProbes();
    const bool repeats = m_rounds >= minProbeRounds;
    if (probes.empty() || (repeats && !hasPaused && now >= m_end)) {
        m_cluster->holdMessages(false);
        m_over = true;
        return true;
    }
    if (repeats && !hasPaused) {
        m_due = now + probePause;
        return false;
    }
    if (m_rounds++ == 0) {
        m_end = now + m_timeout;
        m_note =
            m_journal->addTextEvent(trace::Kind::Note, {}, {},
                                    isolates ? "probes for the challenge's targets begin, while "
                                               "messages between nodes wait"
                                             : "probes for the challenge's targets begin");
        m_cluster->holdMessages(isolates);
    }
    for (auto& [node, body] : probes) {
        m_clients->probe(node, std::move(body), m_note);
    }
    return false;
}

} // namespace lightcone::real::programs
