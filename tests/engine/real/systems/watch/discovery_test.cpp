#include "engine/describe/described.h"
#include "engine/real/systems/watch/discovery.h"
#include "tests/engine/real/systems/watch/foreign.h"

#include <gmock/gmock.h>

namespace lightcone::real::systems {
namespace {

using namespace std::chrono_literals;

/// What answers at a host of a made-up network. No socket is opened.
struct MadeUpServer
{
    std::string identity{};
    std::vector<ReportedMember> others{};
    std::string instance{};
    std::string password{};
    bool hangs = false;
    std::string alias{};
};

class DiscoveryTest : public testing::Test
{
protected:
    class MadeUpProbe final : public Probe
    {
    public:
        MadeUpProbe(DiscoveryTest& test, ConnectionConfig contact)
            : m_test(test)
            , m_contact(std::move(contact))
            , m_alarm(test.loop)
        {
        }

        void poll(Duration, std::function<void(Result<MemberStatus>)> done) override
        {
            const auto& host = m_contact.address.host;
            ++m_test.polls[host];
            m_test.contacts[host] = m_contact;
            const auto found = m_test.servers.find(host);
            Result<MemberStatus> status = fail(host + " is gone");
            if (found != m_test.servers.end()) {
                const auto& server = found->second;
                if (server.hangs) {
                    return;
                }
                status = server.password != m_contact.password
                    ? Result<MemberStatus>(fail("refuses '" + m_contact.password + "'"))
                    : MemberStatus{describe::toValue(1),
                                   true,
                                   {server.identity, "", "", m_contact.address},
                                   server.others,
                                   server.instance};
                if (status) {
                    status->alias = server.alias;
                }
            }
            m_alarm.set({}, [done, status] { done(status); });
        }

    private:
        DiscoveryTest& m_test;
        ConnectionConfig m_contact;
        OneShotTimer m_alarm;
    };

    static ReportedMember at(const std::string& host, std::string identity = {})
    {
        return {identity.empty() ? host : std::move(identity), "", "", {host, 1}};
    }

    /// a, b and c name each other.
    void makeThree()
    {
        for (const auto* host : {"a", "b", "c"}) {
            servers[host] = {host, {at("a"), at("b"), at("c")}};
        }
    }

    void begin(const std::string& addresses)
    {
        discovery.emplace(loop, plan, std::vector<node::Member>(),
                          [this](const ConnectionConfig& contact, auto) {
                              return std::make_unique<MadeUpProbe>(*this, contact);
                          });
        ASSERT_TRUE(discovery->begin(readEndpoints("redis", addresses).value()));
        until([this] { return discovery->isSettled(); });
        discovery->numberMembers();
        discovery->startReporting([this](const PollResult& each) { seen.push_back(each); });
    }

    void until(const std::function<bool()>& done)
    {
        while (!done() && loop.now() < Instant(30s)) {
            loop.runOnce(1s);
        }
        ASSERT_TRUE(done());
    }

    void awaitPolls(const std::string& host)
    {
        until([&, maximum = polls[host] + 5] { return polls[host] >= maximum; });
    }

    [[nodiscard]] std::size_t count(PollResult::Kind kind, const std::string& name) const
    {
        return static_cast<std::size_t>(std::ranges::count_if(
            seen, [&](const auto& each) { return each.kind == kind && each.member.name == name; }));
    }

    /// "n1 a:1, n2 b:1 (b is gone)"
    [[nodiscard]] std::string table() const
    {
        std::string text;
        for (const auto& node : discovery->nodes()) {
            text += (text.empty() ? "" : ", ") + node.name + " " + node.address
                + (node.why.empty() ? "" : " (" + node.why + ")");
        }
        return text;
    }

    IoLoop loop;
    WatchPlan plan{.interval = 2ms};
    std::map<std::string, MadeUpServer> servers;
    std::map<std::string, int> polls;
    std::map<std::string, ConnectionConfig> contacts;
    std::vector<PollResult> seen;
    std::optional<Discovery> discovery;
};

TEST_F(DiscoveryTest, OneAddressLeadsToAllMembers)
{
    makeThree();
    servers.erase("a");
    begin("c:1 x:1");
    EXPECT_EQ(table(), "n1 a:1 (a is gone), n2 b:1, n3 c:1, ? x:1 (x is gone)");
    awaitPolls("a");
    EXPECT_EQ(count(PollResult::Kind::Unreachable, "n1"), 1U);
}

TEST_F(DiscoveryTest, OnlyGivenAddressesAreAskedIfTheUserWants)
{
    makeThree();
    plan.findsMembers = false;
    begin("a:1 b:1");
    awaitPolls("a");
    EXPECT_EQ(table(), "n1 a:1, n2 b:1, n3 c:1 (its address was not given)");
    EXPECT_EQ(polls["c"], 0);
}

TEST_F(DiscoveryTest, AReportedMemberIsNotAskedAndGetsOlderWithoutItsReporter)
{
    auto reported = at("b");
    reported.state = describe::toValue(2);
    servers["a"] = {"a", {reported}};
    begin("a:1");
    awaitPolls("a");
    EXPECT_EQ(table(), "n1 a:1, n2 b:1");
    EXPECT_EQ(polls["b"], 0);
    EXPECT_GT(count(PollResult::Kind::Responded, "n2"), 0U);
    servers["a"].others.clear();
    until([&] { return count(PollResult::Kind::Left, "n2") == 1; });
    servers["a"].others = {reported};
    until([&] { return table() == "n1 a:1, n2 b:1"; });
    servers.erase("a");
    seen.clear();
    awaitPolls("a");
    EXPECT_GT(count(PollResult::Kind::Overdue, "n2"), 0U);
    EXPECT_EQ(count(PollResult::Kind::Unreachable, "n2"), 0U);
}

TEST_F(DiscoveryTest, AMemberThatHangsBlocksNoOtherAndItsStateGetsStale)
{
    makeThree();
    begin("a:1");
    awaitPolls("b");
    servers["b"].hangs = true;
    until([&] { return count(PollResult::Kind::Overdue, "n2") > 0; });
    seen.clear();
    until([&] { return count(PollResult::Kind::Responded, "n3") > 9; });
    std::erase_if(seen, [](const auto& each) { return each.member.name != "n2"; });
    ASSERT_GT(seen.size(), 1U);
    EXPECT_EQ(seen.back().age - seen.front().age, seen.back().at - seen.front().at);
    EXPECT_EQ(discovery->nodes()[1].state, session::LiveNode::State::Silent);
}

TEST_F(DiscoveryTest, MembersJoinMoveAndLeave)
{
    makeThree();
    begin("a:1");
    servers.erase("c");
    servers["b"].others = servers["a"].others = {at("b"), at("d")};
    servers["d"] = {"d"};
    until([&] {
        return count(PollResult::Kind::Left, "n3") * count(PollResult::Kind::Responded, "n4") > 0;
    });
    awaitPolls("a");
    const auto before = polls["c"];
    awaitPolls("a");
    EXPECT_EQ(polls["c"], before) << "its address may be somebody else's now";

    servers["e"] = servers["d"];
    servers.erase("d");
    servers["b"].others = servers["a"].others = {at("b"), at("e", "d")};
    until([&] { return table() == "n1 a:1, n2 b:1, n3 c:1 (c is gone), n4 e:1"; });
}

TEST_F(DiscoveryTest, AGivenAddressReplacesOneThatOnlyTheClusterReaches)
{
    servers["a"] = {"1", {at("inner1", "1"), at("inner2", "2")}};
    servers["b"] = {"2", servers["a"].others};
    begin("a:1 b:1");
    awaitPolls("a");
    EXPECT_EQ(table(), "n1 a:1, n2 b:1");
}

TEST_F(DiscoveryTest, TwoAddressesOfOneProcessAreOneMember)
{
    servers["name"] = {"name", {at("b")}, "process"};
    servers["number"] = {"number", {at("b")}, "process"};
    servers["b"] = {"b", {at("number")}, "other"};
    begin("name:1");
    awaitPolls("b");
    EXPECT_EQ(table(), "n1 b:1, n2 name:1");
    EXPECT_LE(polls["number"], 2);
}

TEST_F(DiscoveryTest, AReplacedMemberCountsAsANewMember)
{
    makeThree();
    begin("a:1");
    servers["c"].identity = "new";
    for (auto& server : servers) {
        server.second.others.back() = at("c", "new");
    }
    until([&] { return count(PollResult::Kind::Left, "n3") > 0; });
    EXPECT_EQ(table(), "n1 a:1, n2 b:1, n3 c:1 (another member answers at its address), n4 c:1");
}

TEST_F(DiscoveryTest, EachMemberGetsThePasswordThatItTakesAndNoneGetsItWithoutTls)
{
    makeThree();
    servers["a"].others.push_back(at("d"));
    servers["d"] = {"d", {}, "", "unknown"};
    servers["a"].password = "in-the-url";
    servers["b"].password = "sentinels";
    plan.otherPassword = "sentinels";
    const Foreign files;
    files.certify("own");
    plan.caCertificate = files.path("own.pem");
    begin("rediss://in-the-url@a:1");
    EXPECT_EQ(table(), "n1 a:1, n2 b:1, n3 c:1, n4 d:1 (refuses '[secret]')");
    for (const auto& each : contacts) {
        EXPECT_NE(each.second.tls, nullptr) << each.first;
    }
}

TEST_F(DiscoveryTest, WithoutOwnCaAPasswordGoesOnlyToGivenAddresses)
{
    const Foreign files;
    files.certify("own");
    const std::vector<WatchPlan> plans{
        {.addresses = "a:1 b:1", .credentials = {"", "sesame"}},
        {.addresses = "a:1 b:1", .credentials = {"root:sesame"}},
        {.addresses = "a:1 b:1", .otherPassword = "sesame"},
        {.addresses = "redis://:sesame@a:1 b:1"},
        {.addresses = "rediss://:sesame@a:1 b:1"},
        {.addresses = "rediss://:sesame@a:1 b:1", .serverName = "cluster"},
        {.addresses = "redis://:sesame@a:1 redis://b:1", .caCertificate = files.path("own.pem")}};
    makeThree();
    for (const auto& each : plans) {
        SCOPED_TRACE(each.addresses);
        plan = each;
        plan.interval = 2ms;
        begin(plan.addresses);
        awaitPolls("a");
        EXPECT_EQ(polls["c"], 0);
        ASSERT_EQ(discovery->nodes().size(), 3U);
        EXPECT_EQ(discovery->nodes().back().address, "c:1");
        EXPECT_THAT(discovery->symptoms(),
                    testing::ElementsAre(testing::AllOf(
                        testing::Field(&trace::Symptom::level, trace::Symptom::Level::Unwatched),
                        testing::Field(&trace::Symptom::text, testing::HasSubstr("c:1")))));
    }
}

TEST_F(DiscoveryTest, AMemberThatMovesDoesNotTakeThePasswordAlong)
{
    servers["a"] = {"a", {at("b", "2")}};
    plan.credentials.password = "sesame";
    begin("a:1");
    servers["a"].others = {at("elsewhere", "2")};
    until([&] { return discovery->nodes().back().address == "elsewhere:1"; });
    EXPECT_EQ(polls.size(), 1U);
}

TEST_F(DiscoveryTest, AMemberThatIsGivenByNameIsNotListedAgainByNumber)
{
    servers["a"] = {.identity = "a", .others = {at("numberOfB")}, .alias = "numberOfA"};
    servers["b"] = {.identity = "b", .others = {at("numberOfA")}, .alias = "numberOfB"};
    plan.credentials.password = "sesame";
    begin("a:1 b:1");
    awaitPolls("a");
    EXPECT_EQ(table(), "n1 a:1, n2 b:1");
    EXPECT_THAT(discovery->symptoms(), testing::IsEmpty());
}

TEST_F(DiscoveryTest, AServerNameImpliesTls)
{
    makeThree();
    plan.serverName = "cluster";
    begin("a:1");
    EXPECT_NE(contacts["a"].tls, nullptr);
    EXPECT_NE(contacts["b"].tls, nullptr);
}

TEST_F(DiscoveryTest, TheUserGoesWithThePasswordOfAnAddress)
{
    servers["a"] = {"a", {}, "", "sesame"};
    plan.credentials.user = "ann";
    begin("redis://:sesame@a:1");
    EXPECT_EQ(contacts["a"].user, "ann");
}

TEST_F(DiscoveryTest, AMemberThatBeginsToRequireThePasswordGetsIt)
{
    servers["a"] = {"a"};
    plan.credentials.password = "sesame";
    begin("a:1");
    servers["a"].password = "sesame";
    awaitPolls("a");
    EXPECT_EQ(table(), "n1 a:1");
}

TEST_F(DiscoveryTest, TheNumberOfMembersThatAServerReportsIsLimited)
{
    servers["a"] = {"a"};
    for (int i = 0; i < 5000; ++i) {
        servers["a"].others.push_back(at("h" + std::to_string(i)));
        servers["a"].others.back().name = "<b>\n" + std::string(100, 'x');
    }
    begin("a:1");
    until([&] { return discovery->isFull(); });
    EXPECT_EQ(discovery->nodes().size(), Discovery::maxMembers);
    EXPECT_EQ(polls.size(), Discovery::maxMembers);
    EXPECT_EQ(discovery->nodes().back().name, "n64");
}

} // namespace
} // namespace lightcone::real::systems
