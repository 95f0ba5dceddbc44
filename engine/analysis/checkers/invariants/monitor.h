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

/// Shows each step of a run to the protocol's invariants. It is a value: a copy continues with its
/// own copy of the run, so branches and keyframes contain their checks.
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

    /// The same while the other nodes are not seen: only gap-tolerant invariants see the step.
    std::vector<std::size_t> observeOneNode(const node::Observation&);

    /// Goes on after a gap: violated invariants stay violated, gap-tolerant ones keep their facts,
    /// and the others lose their memory. Requires the same protocol and setup as before.
    void resumeAfterGap(const node::Protocol&, const node::SetupPtr&);

    /// A part of the run was not observed, for the given reason. Invariants that need the whole run
    /// are not judged any more. Returns the indexes of those that were judged until now.
    std::vector<std::size_t> suspend(const std::string& why);

    /// Sets the event that records a violation, or the end of judging.
    void setRecordedEvent(std::size_t place, EventId event);

    /// In the order of the protocol's card, for somebody who has seen the events up to `shown`.
    [[nodiscard]] std::vector<Check> checks(EventId shown = trace::newestEvent) const;

    /// One of them.
    [[nodiscard]] Check checkAt(std::size_t place, EventId shown = trace::newestEvent) const;

    [[nodiscard]] bool anyViolated() const { return m_entries && m_entries->anyViolated; }

    /// How many steps the invariants were shown.
    [[nodiscard]] std::uint64_t steps() const { return m_steps; }
    [[nodiscard]] const auto& invariants() const { return m_invariants; }

private:
    /// Verdicts rarely change, so copies of a monitor share them.
    struct SharedChecks : boost::intrusive_ref_counter<SharedChecks>
    {
        std::vector<Check> list; ///< a vacuous verdict stands for one that is still being judged
        bool allActive = true; ///< none is broken or suspended
        bool anyViolated = false;
    };

    Check& mutableCheck(std::size_t place);
    void setViolated(std::size_t place, std::string how, EventId step);

    std::vector<std::unique_ptr<node::Invariant>> m_invariants;
    boost::intrusive_ptr<SharedChecks> m_entries;
    std::uint64_t m_steps = 0;
};

} // namespace lightcone::analysis::checkers
