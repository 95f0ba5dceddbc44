#pragma once

#include "engine/node/admission.h"
#include "engine/node/admission_control.h"
#include "engine/node/backlog.h"
#include "engine/node/protocol.h"
#include "engine/trace/event.h"

namespace lightcone::sim {

/// The admission control of a simulated member. This is node::AdmissionControl, as on a real node,
/// except in runs whose traces must stay as an earlier release made them.
class MemberAdmission
{
public:
    using Arrival = node::AdmissionControl::Arrival;
    using Decision = node::AdmissionControl::Decision;

    MemberAdmission(const node::Card&, const node::Setup&);

    [[nodiscard]] Decision decide(Instant now, const Arrival&) const;
    void record(Instant now, const Arrival&, Decision);
    void recordReply(Instant now, RequestId, node::Answer);

    /// Forgets what the member's process knew.
    void restart();

    /// Returns the detail of a shed request's Drop event.
    [[nodiscard]] trace::DropReason dropReason() const;

private:
    enum class Policy : std::uint8_t {
        OwnQueues, ///< up to release 0.6, and for protocols without the parameter `release`
        Release07,
        Current,
    };

    const node::Card* m_card;
    Policy m_policy = Policy::OwnQueues;
    node::AdmissionControl m_control;
    // For the earlier policies:
    node::Admission m_ownQueues;
    node::Backlog m_backlog;
};

} // namespace lightcone::sim
