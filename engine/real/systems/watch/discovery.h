#pragma once

#include "engine/node/card.h"
#include "engine/real/systems/watch/poller.h"
#include "engine/session/session.h"

#include <list>
#include <map>
#include <set>

namespace lightcone::real::systems {

/// What was learned of a member at one instant.
struct PollResult
{
    enum class Kind : std::uint8_t {
        Responded,
        Overdue, ///< its state is the last one, which gets older
        Unreachable, ///< only when it begins, and when it has another reason
        Left, ///< it is silent, and no member names it any longer
    };
    Kind kind = Kind::Responded;
    Instant at{};
    node::Member member{};
    describe::Value state{};
    Duration age{}; ///< of the state: the time since it was asked for
    std::string text{}; ///< Answer: its address. Silence: why
    std::string reporter{}; ///< Answer: the member that speaks for it; empty if it was asked itself
};

/// Finds the members of a cluster from the given addresses on, and keeps a poller for each.
class Discovery
{
public:
    using MakeProbe =
        std::function<std::unique_ptr<Probe>(const ConnectionConfig&, MemberResolver)>;

    /// models: members of a usual cluster; the first of each role gives names and tiers.
    Discovery(IoLoop&, WatchPlan, std::vector<node::Member> models, MakeProbe);
    Discovery(const Discovery&) = delete;
    Discovery& operator=(const Discovery&) = delete;
    ~Discovery() = default;

    /// Which credentials an address gets.
    enum class LoginPolicy : std::uint8_t {
        Several, ///< its own, those of the plan, and then none: members differ in what they want
        One, ///< its own, completed by the plan: any other login would be another user
    };

    /// The error is about a file for TLS.
    Result<void> begin(const std::vector<Endpoint>&, LoginPolicy = LoginPolicy::Several);

    /// Whether each address has answered or failed.
    [[nodiscard]] bool isSettled() const;
    [[nodiscard]] bool anyResponds() const;

    /// Numbers the members that are known so far in the order of their names, and returns them.
    std::vector<node::Member> numberMembers();

    /// Reports the members that are silent, asks all again, and reports all that is seen from now
    /// on. Call open() first.
    void startReporting(std::function<void(const PollResult&)>);

    /// The members, then the addresses whose member is not known.
    [[nodiscard]] std::vector<session::LiveNode> nodes() const;

    /// What the members have last reported, those that are silent, and what has no lane.
    [[nodiscard]] std::vector<trace::Symptom> symptoms() const;

    /// Whether members were left out, because there are more than mostMembers.
    [[nodiscard]] bool isFull() const { return m_full; }
    static constexpr std::size_t maxMembers = 64;

private:
    struct TrackedMember
    {
        ReportedMember firstReport; ///< when it was first heard of
        node::Member member{}; ///< without an id until the survey is open
        std::string instance{};
        std::set<std::string> named{}; ///< the identities in its last answer
        describe::Value state{};
        Instant asked{};
        bool responds = false;
        const TrackedMember* reporter = nullptr; ///< its state is what that member has said of it
        bool left = false;
        std::string why{}; ///< it is silent
        std::vector<trace::Symptom> symptoms{};
    };

    struct PolledAddress
    {
        bool isFromUser = false; ///< by the user
        TrackedMember* known = nullptr;
        std::optional<ReportedMember> expected{};
        bool settled = false;
        bool closed = false; ///< it is removed in the next turn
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
    bool m_insistsOnTls = false; ///< a given address has it, so no found one may do without
    std::list<TrackedMember> m_known;
    std::map<std::string, TrackedMember*, std::less<>> m_identities;
    std::uint32_t m_numbered = 0;
    bool m_full = false;
    std::function<void(const PollResult&)> m_onResult;
    std::list<PolledAddress> m_addresses;
    OneShotTimer m_sweep;
};

} // namespace lightcone::real::systems
