#pragma once

#include "engine/real/systems/probe.h"
#include "engine/real/systems/watch/watch.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::systems {

/// Returns the text with the passwords removed. A server may quote a password in its error, whole
/// or truncated.
std::string withoutSecrets(std::string text, const std::vector<Credentials>&);

/// Polls one address repeatedly, independently of all other addresses.
class Poller
{
public:
    using MakeProbe = std::function<std::unique_ptr<Probe>(const ConnectionConfig&)>;

    /// The handlers must not destroy the poller.
    struct Handlers
    {
        /// `asked` is when the poll began.
        std::function<void(MemberStatus, Instant asked)> answered;
        std::function<void(const std::string& why)> failed;
        /// The next poll is due, but the last poll has no response yet.
        std::function<void()> overdue;
    };

    /// The credentials in `tries` are tried in turn until a poll succeeds. The first poll begins in
    /// the next turn of the loop.
    Poller(IoLoop&, const WatchPlan&, ConnectionConfig, std::vector<Credentials> tries, MakeProbe,
           Handlers);

    /// Makes the next poll due now.
    void pollNow();

    [[nodiscard]] const ConnectionConfig& contact() const { return m_contact; }
    [[nodiscard]] const Address& address() const { return m_contact.address; }
    [[nodiscard]] const Credentials& credentials() const { return m_tries[m_try]; }

private:
    void tick();
    void poll();
    void handleResult(Result<MemberStatus>, Instant asked);

    IoLoop& m_loop;
    Duration m_interval;
    Duration m_timeout;
    ConnectionConfig m_contact;
    std::vector<Credentials> m_tries;
    MakeProbe m_makeProbe;
    Handlers m_handlers;
    std::size_t m_try = 0;
    std::string m_errors; ///< the errors of this round of tries
    bool m_waits = false;
    std::optional<std::size_t> m_probeTry; ///< the index of the credentials that m_probe uses
    bool m_hasAnswered = false;
    std::unique_ptr<Probe> m_probe;
    OneShotTimer m_next;
    OneShotTimer m_retry;
};

} // namespace lightcone::real::systems
