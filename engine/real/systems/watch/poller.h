#pragma once

#include "engine/real/systems/probe.h"
#include "engine/real/systems/watch/watch.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::systems {

/// The text without the passwords. A server may repeat one in its error, whole or cut off.
std::string withoutSecrets(std::string text, const std::vector<Credentials>&);

/// Polls one address again and again, and waits for no other.
class Poller
{
public:
    using MakeProbe = std::function<std::unique_ptr<Probe>(const ConnectionConfig&)>;

    /// They must not destroy the poller.
    struct Handlers
    {
        /// asked: when the poll began.
        std::function<void(MemberStatus, Instant asked)> answered;
        std::function<void(const std::string& why)> failed;
        std::function<void()> overdue; ///< the next poll is due, and the last one has no answer yet
    };

    /// tries: are tried in turn, until a poll succeeds. The first poll begins in the next turn.
    Poller(IoLoop&, const WatchPlan&, ConnectionConfig, std::vector<Credentials> tries, MakeProbe,
           Handlers);

    /// The next poll is due now.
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
    std::string m_errors; ///< of this round of tries
    bool m_waits = false;
    std::optional<std::size_t> m_probeTry; ///< the credentials that m_probe has
    bool m_hasAnswered = false;
    std::unique_ptr<Probe> m_probe;
    OneShotTimer m_next;
    OneShotTimer m_retry;
};

} // namespace lightcone::real::systems
