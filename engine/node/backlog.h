#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>

namespace lightcone::node {

/// The requests that a node has admitted and not answered yet, with the estimate by which release
/// 0.7 shed requests. Only simulations of that release use this class; see AdmissionControl.
///
/// The estimate follows Little's law. If a request that was the 10th in the backlog took 400 ms,
/// the 100th will take 4 s. Each kind of request has its own estimate.
class Backlog
{
public:
    struct Request
    {
        RequestId id{};
        std::uint16_t kind = 0; ///< Payload::tag()
        Duration timeLeft{}; ///< see Deadline; a request without a deadline is never shed
    };

    Backlog();
    Backlog(const Backlog&);
    Backlog(Backlog&&) noexcept;
    Backlog& operator=(const Backlog&);
    Backlog& operator=(Backlog&&) noexcept;
    ~Backlog();

    /// Records a request that is passed to the protocol. A retry keeps the first copy's position.
    void add(Instant now, const Request&);

    /// Records a reply. Refusals and redirects are not `isDone`, and say nothing about the speed.
    void answer(Instant now, RequestId, bool isDone);

    /// Returns true if the request is new, is not expected to finish in time, and an earlier
    /// request has already waited longer than `clientTimeout`. A node that has stopped answering
    /// sheds nothing, because an outage is not an overload.
    [[nodiscard]] bool shouldShed(Instant now, const Request&, Duration clientTimeout) const;

    /// Returns whether a new request is expected to finish in half of its remaining time, or
    /// nullopt if no request of its kind has finished. The estimate is pessimistic while the
    /// cluster has spare capacity.
    [[nodiscard]] std::optional<bool> fits(const Request&) const;

    [[nodiscard]] bool contains(RequestId) const;
    [[nodiscard]] std::size_t size() const;

private:
    struct State;
    std::unique_ptr<State> m_state; ///< nullptr before the first request
};

} // namespace lightcone::node
