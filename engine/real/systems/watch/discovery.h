#pragma once

#include "engine/node/card.h"
#include "engine/real/systems/watch/poller.h"
#include "engine/session/session.h"

#include <list>
#include <map>
#include <set>

namespace lightcone::real::systems {

/// What was learned about a member at one instant.
struct PollResult
{
    enum class Kind : std::uint8_t {
        Responded,
        Overdue, ///< the response is late; `state` is the last state, and its age grows
        Unreachable, ///< reported only when the member becomes unreachable, or the reason changes
        Left, ///< the member does not respond, and no other member names it any longer
    };
    Kind kind = Kind::Responded;
    Instant at{};
    node::Member member{};
    describe::Value state{};
    Duration age{}; ///< the time since the state was requested
    std::string text{}; ///< for Responded, the member's address; for Unreachable, the reason
    /// For Responded, the member that reported the state; empty if the member was polled itself.
    std::string reporter{};
};

/// Discovers the members of a cluster, starting from the given addresses, and keeps a Poller for
/// each member.
class Discovery
{
public:
    using MakeProbe =
        std::function<std::unique_ptr<Probe>(const ConnectionConfig&, MemberResolver)>;

    /// `models` are the members of a typical cluster. The first model of each role provides the
    /// names and the tier for that role.
    Discovery(IoLoop&, WatchPlan, std::vector<node::Member> models, MakeProbe);
    Discovery(const Discovery&) = delete;
    Discovery& operator=(const Discovery&) = delete;
    ~Discovery() = default;

    /// Which credentials are tried for an address.
    enum class LoginPolicy : std::uint8_t {
        /// The address's own, the plan's, and then none, because members need different logins.
        Several,
        /// The address's own, completed from the plan, because any other login would be another
        /// user.
        One,
    };

    /// Starts polling the endpoints. Fails only if a TLS file cannot be used.
    Result<void> begin(const std::vector<Endpoint>&, LoginPolicy = LoginPolicy::Several);

    /// Returns true if every address has responded or failed.
    [[nodiscard]] bool isSettled() const;
    [[nodiscard]] bool anyResponds() const;

    /// Assigns ids to the members known so far, in the order of their names, and returns the
    /// members.
    std::vector<node::Member> numberMembers();

    /// Reports the unreachable members, polls all members again, and reports every result from now
    /// on. Call numberMembers() first.
    void startReporting(std::function<void(const PollResult&)>);

    /// Returns the members, followed by the addresses whose member is unknown.
    [[nodiscard]] std::vector<session::LiveNode> nodes() const;

    /// Returns the symptoms that the members last reported, a symptom for each unreachable member,
    /// and a symptom if members were left out.
    [[nodiscard]] std::vector<trace::Symptom> symptoms() const;

    /// Returns true if members were left out because there are more than maxMembers.
    [[nodiscard]] bool isFull() const { return m_full; }
    static constexpr std::size_t maxMembers = 64;

private:
    struct TrackedMember
    {
        ReportedMember firstReport; ///< the report that first named the member
        node::Member member{}; ///< has no id until numberMembers()
        std::string instance{};
        std::set<std::string> named{}; ///< the identities in the member's last response
        describe::Value state{};
        Instant asked{};
        bool responds = false;
        const TrackedMember* reporter = nullptr; ///< if set, the member that reported `state`
        bool left = false;
        std::string why{}; ///< why the member is unreachable
        std::vector<trace::Symptom> symptoms{};
    };

    struct PolledAddress
    {
        bool isFromUser = false;
        std::optional<bool> verifiesWithOwnCa{}; ///< see Endpoint
        TrackedMember* known = nullptr;
        std::optional<ReportedMember> expected{};
        bool settled = false;
        bool closed = false; ///< true if the address is removed in the next turn of the loop
        std::string why{};
        std::unique_ptr<Poller> poller{};
    };

    PolledAddress& dial(ConnectionConfig, std::vector<Credentials> first);
    void close(PolledAddress&);
    void onResponse(PolledAddress&, MemberStatus, Instant asked);
    void onFailure(PolledAddress&, const std::string& why);
    TrackedMember* identify(const MemberStatus&);
    bool assign(PolledAddress&, TrackedMember&);
    void discoverMember(const ReportedMember&, const PolledAddress& from);
    [[nodiscard]] bool isCertified(const ReportedMember&, const PolledAddress& from) const;
    void leaveUnpolled(const ReportedMember&, TrackedMember* known);
    void takeAlias(const std::string& alias, TrackedMember&);
    void takeReport(const ReportedMember&, const TrackedMember& reporter);
    void ageReportsOf(const TrackedMember& reporter) const;
    void expireUnreported();
    TrackedMember* add(const ReportedMember&);
    [[nodiscard]] std::string distinctName(const TrackedMember&) const;
    void assignId(TrackedMember&);
    void setUnreachable(TrackedMember&, const std::string& why);
    [[nodiscard]] std::set<const TrackedMember*> referencedMembers() const;
    void findLeavers();
    void emitResult(PollResult::Kind, const TrackedMember&, std::string text = {},
                    std::string reporter = {}) const;
    PolledAddress* polledAddressOf(const TrackedMember&);
    [[nodiscard]] TrackedMember* findByIdentity(std::string_view identity) const;

    IoLoop& m_loop;
    WatchPlan m_plan;
    std::vector<node::Member> m_models;
    MakeProbe m_makeProbe;
    LoginPolicy m_logins = LoginPolicy::Several;
    TlsPtr m_tls;
    /// True if a given address uses TLS, so all discovered addresses must too.
    bool m_insistsOnTls = false;
    bool m_hasPassword = false; ///< true if any login may send a password
    std::list<TrackedMember> m_known;
    std::map<std::string, TrackedMember*, std::less<>> m_identities;
    std::uint32_t m_numbered = 0;
    bool m_full = false;
    std::function<void(const PollResult&)> m_onResult;
    std::list<PolledAddress> m_addresses;
    OneShotTimer m_sweep;
};

} // namespace lightcone::real::systems
