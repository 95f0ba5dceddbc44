#pragma once

#include "engine/analysis/checkers/checks.h"
#include "engine/core/ids.h"
#include "engine/node/invariant.h"
#include "engine/node/protocol.h"
#include "engine/trace/index.h"

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::analysis::checkers {

/// Checks the protocol's invariants after each step of a run. The monitor is copyable, and a copy
/// continues independently, so branches and keyframes carry their own checks.
class InvariantMonitor
{
public:
    InvariantMonitor() = default;
    InvariantMonitor(const node::Protocol&, const node::SetupPtr&);
    InvariantMonitor(const InvariantMonitor&);
    InvariantMonitor(InvariantMonitor&&) noexcept = default;
    InvariantMonitor& operator=(const InvariantMonitor&);
    InvariantMonitor& operator=(InvariantMonitor&&) noexcept = default;
    ~InvariantMonitor() = default;

    /// Returns the indexes (in checks()) of the invariants that this step violated. A violated
    /// invariant stays violated and sees no further steps.
    std::vector<std::size_t> observe(const node::Observation&);

    /// Like observe(), for a step during which the other nodes are not observed. Only gap-tolerant
    /// invariants see the step.
    std::vector<std::size_t> observeOneNode(const node::Observation&);

    /// Resumes after a gap in the run. Violated invariants stay violated, gap-tolerant invariants
    /// keep their state, and all others are reset. Requires the same protocol and setup as before.
    void resumeAfterGap(const node::Protocol&, const node::SetupPtr&);

    /// Stops checking the invariants that need the whole run, because part of the run was not
    /// observed. `why` is the reason. Returns the indexes of the invariants that this call
    /// suspends.
    std::vector<std::size_t> suspend(const std::string& why);

    /// Sets the event that records an invariant's violation or suspension.
    void setRecordedEvent(std::size_t place, EventId event);

    /// Returns the checks as of event `shown`, in the order of the protocol's card.
    [[nodiscard]] std::vector<Check> checks(EventId shown = trace::newestEvent) const;

    /// Returns one element of checks().
    [[nodiscard]] Check checkAt(std::size_t place, EventId shown = trace::newestEvent) const;

    [[nodiscard]] bool anyViolated() const { return m_entries && m_entries->anyViolated; }

    /// Returns how many steps observe() has seen.
    [[nodiscard]] std::uint64_t steps() const { return m_steps; }
    [[nodiscard]] const auto& invariants() const { return m_invariants; }

private:
    /// Verdicts rarely change, so copies of a monitor share them.
    struct SharedChecks : boost::intrusive_ref_counter<SharedChecks>
    {
        /// A vacuous verdict means that the invariant is still being checked.
        std::vector<Check> list;
        bool allActive = true; ///< true if no invariant is violated or suspended
        bool anyViolated = false;
    };

    Check& mutableCheck(std::size_t place);
    void setViolated(std::size_t place, std::string how, EventId step);

    std::vector<std::unique_ptr<node::Invariant>> m_invariants;
    boost::intrusive_ptr<SharedChecks> m_entries;
    std::uint64_t m_steps = 0;
};

} // namespace lightcone::analysis::checkers
