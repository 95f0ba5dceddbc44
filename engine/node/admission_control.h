#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/card.h"
#include "engine/node/effects.h"
#include "engine/node/payload.h"

#include <cstddef>
#include <cstdint>
#include <memory>

namespace lightcone::node {

/// Decides which requests a node sheds before the protocol sees them. The simulator and the host of
/// real nodes both run this class. It reads no clock, and its decisions depend only on the arrivals
/// and replies that it is told. resources/manual/reference/overload.md has the rules.
class AdmissionControl
{
public:
    /// One attempt of a client's request, or work that a peer passes on for a client.
    struct Arrival
    {
        const Payload* request = nullptr; ///< nullptr for a peer's message, which gets no reply
        RequestId id{};
        Duration timeLeft{}; ///< see Deadline
        Duration timeLimit{}; ///< the time from the client's first attempt to its deadline
        Duration timeout{}; ///< how long the client waits before its next attempt
        Duration queueDelay{}; ///< the delay in this node's own queues
    };

    enum class Decision : std::uint8_t {
        Admit,
        ShedForQueue, ///< the node's own queues are too long; see Admission
        ShedForBacklog, ///< the request would wait too long behind the admitted requests
    };

    /// The card must outlive this object.
    explicit AdmissionControl(const Card&);
    AdmissionControl(const AdmissionControl&);
    AdmissionControl(AdmissionControl&&) noexcept;
    AdmissionControl& operator=(const AdmissionControl&);
    AdmissionControl& operator=(AdmissionControl&&) noexcept;
    ~AdmissionControl();

    [[nodiscard]] Decision decide(Instant now, const Arrival&) const;

    /// Call this when the arrival is passed to the protocol, or is shed.
    void record(Instant now, const Arrival&, Decision);

    /// Call this when a reply leaves the node.
    void recordReply(Instant now, RequestId, Answer);

    /// Returns true if the protocol works on the request, or has completed it. The memory of that
    /// is bounded.
    [[nodiscard]] bool hasStarted(RequestId) const;

    /// Returns the number of admitted requests that have no reply yet, and have not expired.
    [[nodiscard]] std::size_t pendingCount(Instant now) const;

private:
    struct State;

    const Card* m_card;
    std::unique_ptr<State> m_state; ///< nullptr before the first arrival
};

} // namespace lightcone::node
