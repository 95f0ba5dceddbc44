#pragma once

#include "engine/real/cluster/transport/transport.h"

#include <boost/asio/steady_timer.hpp>

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// Connects to whichever of several nodes accepts first, as in RFC 8305. Each attempt gets a short
/// head start over the next, so a node that hangs causes only a short delay. The destructor cancels
/// all attempts.
class DialRace final : public std::enable_shared_from_this<DialRace>
{
public:
    using OnFailed = std::function<void(const Error&)>;

    DialRace(const boost::asio::any_io_executor&, const std::vector<Dial::Plan>&, Dial::OnOpen,
             OnFailed);

    /// Dials and retries until `timeout` has elapsed or every node has failed with a permanent
    /// error.
    void start(Duration timeout);

private:
    struct Candidate
    {
        Dial::Plan plan;
        std::unique_ptr<Dial> dial{};
        std::string why = "no response";
        Instant notBefore{};
        bool hopeless = false;
    };

    void advance();
    void dial(Candidate&);
    void wait(Duration);

    boost::asio::steady_timer m_timer;
    std::vector<Candidate> m_candidates;
    Dial::OnOpen m_onOpen;
    OnFailed m_onFailed;
    Instant m_deadline{};
    bool m_over = false;
};

} // namespace lightcone::real::cluster
