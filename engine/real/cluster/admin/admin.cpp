#include "engine/real/cluster/admin/admin.h"

#include <boost/json.hpp>

#include <algorithm>
#include <set>
#include <utility>

namespace lightcone::real::cluster {

/// The connection to one node. It carries one request at a time, and is not reused after a failure.
class AdminClient::NodeChannel final : public FrameReceiver,
                                       public std::enable_shared_from_this<NodeChannel>
{
public:
    void dial(boost::asio::io_context& io, const AdminPlan& plan, const std::string& text)
    {
        const auto address = parseAddress(text);
        if (!address) {
            close(text.empty() ? "it has no control port" : address.error().message);
            return;
        }
        m_dial = Dial::start(
            io.get_executor(), {*address, plan.tls, {}, plan.hello, {}},
            [this](const ConnectionPtr& connection, const Welcome& welcome) {
                m_connection = connection;
                m_answer.welcome = welcome;
                return shared_from_this();
            },
            [this](const std::string& why, std::optional<Rejection>) { close(why); });
    }

    void ask(const ExplorerMessage& message)
    {
        m_question = toBody(message);
        m_answer.body.clear();
        m_waits = !m_closed;
        if (m_connection) {
            m_connection->send(FrameKind::Control, m_question);
        }
    }

    void close(const std::string& why)
    {
        if (!std::exchange(m_closed, true)) {
            m_answer.whyNot = m_waits || !m_connection ? printable(why) : "";
            m_waits = false;
        }
        if (const auto connection = std::exchange(m_connection, nullptr)) {
            connection->close(why);
        }
        m_dial.reset();
    }

    Result<void> onFrame(FrameKind kind, BytesView body) override
    {
        auto message = readNodeMessage(body);
        if (kind != FrameKind::Control || !message || !m_connection) {
            return fail("expected a response from a control port");
        }
        if (const auto* terms = std::get_if<Terms>(&*message)) {
            m_answer.terms = *terms;
            m_connection->send(FrameKind::Control, m_question);
        } else if (const auto* part = std::get_if<CheckpointPart>(&*message)) {
            if (m_answer.body.size() + part->bytes.size() > maxCheckpointBytes) {
                return fail("expected a state of at most 1 GiB");
            }
            m_answer.body += part->bytes;
            m_waits = !part->last;
        } else if (const auto* rejected = std::get_if<CommandRejected>(&*message)) {
            close(rejected->why);
        } else {
            const auto* reply = std::get_if<TextReply>(&*message);
            m_answer.body = reply != nullptr ? reply->text : "";
            m_waits = false;
        }
        return {};
    }

    void onClosed(const std::string& why) override { close(why); }

    [[nodiscard]] bool waits() const { return m_waits; }
    [[nodiscard]] Duration roundTrip() const
    {
        return m_connection ? m_connection->roundTrip() : Duration();
    }
    [[nodiscard]] bool closed() const { return m_closed; }
    [[nodiscard]] const AdminResponse& answer() const { return m_answer; }

private:
    std::unique_ptr<Dial> m_dial;
    ConnectionPtr m_connection;
    Bytes m_question;
    AdminResponse m_answer;
    bool m_waits = false;
    bool m_closed = false;
};

AdminClient::AdminClient(AdminPlan plan)
    : m_plan(std::move(plan))
{
}

AdminClient::~AdminClient()
{
    for (const auto& [address, line] : m_channels) {
        line->close("the operator has finished");
    }
    m_io.restart();
    m_io.poll();
}

std::vector<AdminResponse> AdminClient::sendToAll(const std::vector<std::string>& addresses,
                                                  const ExplorerMessage& message, Duration timeout)
{
    // Run the pending handlers, to detect connections that have closed since the last call.
    m_io.restart();
    m_io.poll();
    for (const auto& address : std::set(addresses.begin(), addresses.end())) {
        auto& line = m_channels[address];
        if (!line || line->closed()) {
            line = std::make_shared<NodeChannel>();
            line->dial(m_io, m_plan, address);
        }
        line->ask(message);
    }
    const auto waits = [](const auto& each) { return each.second->waits(); };
    // A distant node needs longer to respond, so the timeout is extended by three times the longest
    // round trip to any connected node.
    const auto end = [this, near = std::chrono::steady_clock::now() + timeout] {
        constexpr int roundTripsToAnswer = 3;
        Duration longest{};
        for (const auto& each : m_channels) {
            longest = std::max(longest, each.second->roundTrip());
        }
        return near + roundTripsToAnswer * longest;
    };
    m_io.restart();
    while (!m_interrupted && std::ranges::any_of(m_channels, waits)
           && m_io.run_one_until(end()) != 0) { }
    std::vector<AdminResponse> answers;
    for (const auto& address : addresses) {
        auto& line = *m_channels[address];
        if (line.waits()) {
            line.close("no answer within " + toText(timeout));
        }
        answers.push_back(line.answer());
    }
    return answers;
}

/// Requests the configuration from each known address that is not in `byAddress` yet.
void AdminClient::fetchConfigurations(std::map<std::string, AdminResponse>& byAddress)
{
    auto addresses = m_plan.addresses;
    for (const auto& member : m_known.welcome.members) {
        addresses.push_back(controlAddressOf(member));
    }
    std::erase_if(addresses, [&](const auto& each) { return byAddress.contains(each); });
    const auto answers = sendToAll(addresses, Inspect{1, Topic::Configuration}, m_plan.timeout);
    for (std::size_t i = 0; i < answers.size(); ++i) {
        const auto& answer = byAddress[addresses[i]] = answers[i];
        if (answer.whyNot.empty() && std::ranges::contains(m_plan.addresses, addresses[i])) {
            // One host name for the whole cluster can resolve to a different member each time. So
            // forget the member that responded at this address before.
            std::erase_if(m_respondingAddresses,
                          [&](const auto& each) { return each.second == addresses[i]; });
            m_respondingAddresses[answer.welcome.node] = addresses[i];
        }
        if (answer.whyNot.empty()
            && answer.welcome.members.size() >= m_known.welcome.members.size()) {
            m_known = answer;
        }
    }
}

void AdminClient::interrupt()
{
    m_interrupted = true;
    m_io.stop();
}

const std::string& AdminClient::controlAddressOf(const MemberAddress& member) const
{
    const auto given = m_respondingAddresses.find(member.id);
    return given != m_respondingAddresses.end() ? given->second : member.control;
}

std::string AdminClient::controlAddressOf(const std::string& member) const
{
    const auto& members = m_known.welcome.members;
    const auto found = std::ranges::find(members, member, &MemberAddress::name);
    return found != members.end() ? controlAddressOf(*found) : std::string();
}

Result<ClusterHealth> AdminClient::health()
{
    auto health = healthOrLastKnown();
    return m_whyNone.empty() ? Result<ClusterHealth>(std::move(health)) : fail(m_whyNone);
}

ClusterHealth AdminClient::healthOrLastKnown()
{
    std::map<std::string, AdminResponse> answers;
    fetchConfigurations(answers);
    // The second round asks the members that the first responses have listed.
    fetchConfigurations(answers);
    std::map<NodeId, const AdminResponse*> byNode;
    std::string whyNone = "no node could be reached";
    for (const auto& [address, answer] : answers) {
        whyNone += "; " + printable(address) + ": " + answer.whyNot;
        if (answer.whyNot.empty()) {
            byNode[answer.welcome.node] = &answer;
        }
    }
    m_whyNone = byNode.empty() ? whyNone : "";
    ClusterHealth health{printable(m_known.welcome.cluster), printable(m_known.welcome.protocol)};
    boost::json::value needs;
    for (const auto& each : m_known.welcome.members) {
        MemberHealth member{printable(each.name), printable(each.peer), printable(each.control)};
        if (const auto* answer = byNode[each.id]) {
            member.software = printable(answer->welcome.software);
            boost::system::error_code ignored;
            const auto json = boost::json::parse(answer->body, ignored);
            if (const auto* status = json.find_pointer("/status", ignored);
                status != nullptr && status->is_object()) {
                member.status = statusFrom(status->get_object());
            } else {
                member.whyDown = "its response has no status";
            }
            if (const auto* reported = json.find_pointer("/needs", ignored)) {
                needs = *reported;
            }
        } else {
            const auto& why = answers[controlAddressOf(each)].whyNot;
            member.whyDown = why.empty() ? "another member answers at its address" : why;
        }
        health.members.push_back(std::move(member));
    }
    evaluateHealth(health, needs);
    if (health.members.empty()) {
        health.problems.push_back(whyNone);
    }
    return health;
}

std::vector<Address> AdminClient::peerAddresses() const
{
    auto addresses = m_plan.peers;
    for (const auto& member : m_known.welcome.members) {
        const auto address = parseAddress(member.peer);
        const bool isGiven = !m_plan.peers.empty() && m_respondingAddresses.contains(member.id);
        if (address && member.takesRequests && !isGiven) {
            addresses.push_back(*address);
        }
    }
    return addresses;
}

} // namespace lightcone::real::cluster
