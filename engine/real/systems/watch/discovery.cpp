#include "engine/real/systems/watch/discovery.h"

#include "engine/trace/silence.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>
#include <fmt/format.h>
#include <tuple>
#include <utility>

namespace lightcone::real::systems {

namespace {

/// A member can have several identities. The limit keeps a server from exhausting our memory.
constexpr std::size_t maxIdentities = 16 * Discovery::maxMembers;

/// Returns the logins to try in order: `tries`, then the plan's credentials, and finally no login,
/// because Sentinels often have no password.
std::vector<Credentials> credentialsToTry(std::vector<Credentials> tries, const WatchPlan& plan)
{
    const auto& user = plan.credentials.user;
    for (const auto& each : {plan.credentials, Credentials{{}, plan.otherPassword},
                             Credentials{user, plan.otherPassword}}) {
        if (!each.password.empty() && std::ranges::find(tries, each) == tries.end()) {
            tries.push_back(each);
        }
    }
    tries.erase(std::unique(tries.begin(), tries.end()), tries.end());
    std::erase(tries, Credentials{});
    tries.emplace_back();
    return tries;
}

/// The user may be given as "user:password", as for etcdctl.
bool holdsPassword(const Credentials& login)
{
    return !login.password.empty() || login.user.contains(':');
}

/// The credentials of an address, completed by those of the plan.
std::vector<Credentials> loginsOf(Credentials own, const Credentials& usual,
                                  Discovery::LoginPolicy logins)
{
    const bool isOnly = logins == Discovery::LoginPolicy::One;
    if (isOnly && own.user.empty()) {
        own.user = usual.user;
    }
    if (own.password.empty() && (isOnly || !own.user.empty())) {
        own.password = usual.password;
    }
    if (own.user.empty() && !own.password.empty() && usual.password.empty()) {
        return {{usual.user, own.password}, own};
    }
    return {own};
}

/// Converts a name that a remote server reported into an identifier that queries can use. Returns
/// "" if the name does not start with a letter.
std::string wordOfName(std::string_view name)
{
    constexpr std::size_t longest = 40;
    const auto isLetter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
    std::string word(name.substr(0, longest));
    std::ranges::replace_if(
        word, [&](char c) { return !isLetter(c) && (c < '0' || c > '9'); }, '_');
    return !word.empty() && isLetter(word.front()) ? word : std::string();
}

} // namespace

Discovery::Discovery(IoLoop& loop, WatchPlan plan, std::vector<node::Member> models,
                     MakeProbe makeProbe)
    : m_loop(loop)
    , m_plan(std::move(plan))
    , m_models(std::move(models))
    , m_makeProbe(std::move(makeProbe))
    , m_sweep(loop)
{
}

Result<void> Discovery::begin(const std::vector<Endpoint>& endpoints, LoginPolicy logins)
{
    m_logins = logins;
    auto tls = loadTls({m_plan.caCertificate, m_plan.certificate, m_plan.key, m_plan.passphrase,
                        m_plan.serverName});
    if (!tls) {
        return tls.error();
    }
    m_tls = std::move(*tls);
    const bool usually = !m_plan.caCertificate.empty() || !m_plan.certificate.empty()
        || !m_plan.serverName.empty()
        || std::ranges::any_of(endpoints, [](const auto& each) { return each.tls == true; });
    m_hasPassword = holdsPassword(m_plan.credentials) || !m_plan.otherPassword.empty();
    for (const auto& each : endpoints) {
        m_hasPassword = m_hasPassword || holdsPassword(each.credentials) || each.hasPasswordFile;
        const bool secure = each.tls.value_or(usually);
        m_insistsOnTls = m_insistsOnTls || secure;
        ConnectionConfig contact{.address = {each.host, each.port},
                                 .tls = secure ? m_tls : nullptr,
                                 .scheme = each.scheme,
                                 .resource = each.resource,
                                 .options = each.options};
        auto& line =
            dial(std::move(contact), loginsOf(each.credentials, m_plan.credentials, logins));
        line.isFromUser = true;
        line.verifiesWithOwnCa = each.verifiesWithOwnCa;
    }
    return {};
}

Discovery::PolledAddress& Discovery::dial(ConnectionConfig contact, std::vector<Credentials> first)
{
    auto tries = m_logins == LoginPolicy::One ? std::vector{first.back()}
                                              : credentialsToTry(std::move(first), m_plan);
    auto& line = m_addresses.emplace_back();
    const auto makeProbe = [this](const ConnectionConfig& withLogin) {
        return m_makeProbe(withLogin, [this](std::string_view identity) {
            const auto* known = findByIdentity(identity);
            return known != nullptr ? known->member.id : NodeId();
        });
    };
    Poller::Handlers handlers{[this, &line](MemberStatus status, Instant asked) {
                                  onResponse(line, std::move(status), asked);
                              },
                              [this, &line](const std::string& why) { onFailure(line, why); },
                              [this, &line] {
                                  if (line.known != nullptr && line.known->responds) {
                                      emitResult(PollResult::Kind::Overdue, *line.known);
                                      ageReportsOf(*line.known);
                                  }
                              }};
    line.poller = std::make_unique<Poller>(m_loop, m_plan, std::move(contact), std::move(tries),
                                           makeProbe, std::move(handlers));
    return line;
}

void Discovery::close(PolledAddress& line)
{
    line.closed = true;
    line.known = nullptr;
    m_sweep.set({}, [this] {
        m_addresses.remove_if([](const PolledAddress& each) { return each.closed; });
    });
}

bool Discovery::isSettled() const
{
    return std::ranges::all_of(m_addresses, &PolledAddress::settled);
}

bool Discovery::anyResponds() const
{
    return std::ranges::any_of(m_known, &TrackedMember::responds);
}

Discovery::TrackedMember* Discovery::findByIdentity(std::string_view identity) const
{
    const auto found = m_identities.find(identity);
    return found != m_identities.end() ? found->second : nullptr;
}

Discovery::PolledAddress* Discovery::polledAddressOf(const TrackedMember& member)
{
    const auto found = std::ranges::find(m_addresses, &member, &PolledAddress::known);
    return found != m_addresses.end() ? &*found : nullptr;
}

void Discovery::onResponse(PolledAddress& line, MemberStatus status, Instant asked)
{
    if (line.closed) {
        return;
    }
    line.settled = true;
    line.why.clear();
    auto* known = identify(status);
    if (auto* before = line.known; before != nullptr && before != known) {
        line.known = nullptr;
        setUnreachable(*before, "another member answers at its address");
    }
    if (known == nullptr) {
        line.why = "there are too many members";
        return;
    }
    const auto expected = std::exchange(line.expected, std::nullopt);
    if (expected && findByIdentity(expected->identity) == nullptr) {
        if (auto* absent = add(*expected)) {
            setUnreachable(*absent, "another member answers at its address");
        }
    }
    if (!assign(line, *known)) {
        return;
    }
    takeAlias(status.alias, *known);
    status.others.resize(std::min(status.others.size(), maxIdentities));
    known->instance = std::move(status.instance);
    known->state = std::move(status.state);
    known->symptoms = std::move(status.symptoms);
    known->asked = asked;
    known->responds = true;
    known->reporter = nullptr;
    known->left = false;
    known->why.clear();
    known->named.clear();
    emitResult(PollResult::Kind::Responded, *known, line.poller->address().text());
    for (const auto& other : status.others) {
        known->named.insert(other.identity);
        if (other.state.exists()) {
            takeReport(other, *known);
        } else {
            discoverMember(other, line);
        }
    }
    expireUnreported();
    if (status.listsMembers) {
        findLeavers();
    }
}

/// Finds or adds the member that reported this status. It also matches by process instance, because
/// one process may have several addresses, such as localhost and 127.0.0.1.
Discovery::TrackedMember* Discovery::identify(const MemberStatus& status)
{
    if (auto* known = findByIdentity(status.self.identity)) {
        return known;
    }
    const auto same = std::ranges::find(m_known, status.instance, &TrackedMember::instance);
    if (status.instance.empty() || same == m_known.end()) {
        return add(status.self);
    }
    if (m_identities.size() < maxIdentities) {
        m_identities.emplace(status.self.identity, &*same);
    }
    return &*same;
}

/// Lets a member that the user gave by name be recognised where others name it by number.
void Discovery::takeAlias(const std::string& alias, TrackedMember& member)
{
    const auto* other = findByIdentity(alias);
    const bool isFree = other != nullptr ? other->why == trace::noAddressReason
                                         : m_identities.size() < maxIdentities;
    if (!alias.empty() && isFree) {
        m_identities[alias] = &member;
    }
}

/// Makes `line` the address at which the member is polled, and returns true, unless the member has
/// a better one. A working address is preferred, and then an address that the user gave.
bool Discovery::assign(PolledAddress& line, TrackedMember& member)
{
    auto* other = polledAddressOf(member);
    if (other != nullptr && other != &line) {
        if (member.responds && (other->isFromUser || !line.isFromUser)) {
            close(line);
            return false;
        }
        other->known = nullptr;
        if (!other->isFromUser) {
            close(*other);
        }
    }
    line.known = &member;
    return true;
}

void Discovery::onFailure(PolledAddress& line, const std::string& why)
{
    if (line.closed) {
        return;
    }
    line.settled = true;
    line.why = why;
    if (const auto expected = std::exchange(line.expected, std::nullopt)) {
        auto* known = findByIdentity(expected->identity);
        known = known != nullptr ? known : add(*expected);
        if (known != nullptr && polledAddressOf(*known) == nullptr) {
            line.known = known;
        } else if (!line.isFromUser) {
            close(line);
        }
    }
    if (line.known != nullptr) {
        setUnreachable(*line.known, why);
        ageReportsOf(*line.known);
    }
}

/// Takes a member's state from another member's report, without ever dialling the member. The
/// report is ignored if the member is polled directly because the user gave its address.
void Discovery::takeReport(const ReportedMember& other, const TrackedMember& reporter)
{
    auto* known = findByIdentity(other.identity);
    known = known != nullptr ? known : add(other);
    if (known == nullptr || polledAddressOf(*known) != nullptr) {
        return;
    }
    known->firstReport.address = other.address;
    known->state = other.state;
    known->asked = reporter.asked;
    known->responds = true;
    known->reporter = &reporter;
    known->left = false;
    known->why.clear();
    emitResult(PollResult::Kind::Responded, *known, {}, reporter.member.name);
}

/// Marks the states that a failed reporter has supplied as overdue. Those members do not become
/// unreachable, because the reporter's failure says nothing about them.
void Discovery::ageReportsOf(const TrackedMember& reporter) const
{
    for (const auto& known : m_known) {
        if (known.reporter == &reporter) {
            emitResult(PollResult::Kind::Overdue, known);
        }
    }
}

void Discovery::expireUnreported()
{
    const auto spokenOf = referencedMembers();
    for (auto& known : m_known) {
        if (known.reporter != nullptr && known.reporter->responds && known.responds
            && !spokenOf.contains(&known)) {
            setUnreachable(known, "it is no longer reported");
        }
    }
}

/// Starts polling a member that another member has named. The member is added only once its address
/// has responded or failed, because it may turn out to be a known member.
void Discovery::discoverMember(const ReportedMember& other, const PolledAddress& from)
{
    auto* known = findByIdentity(other.identity);
    auto* own = known != nullptr ? polledAddressOf(*known) : nullptr;
    const auto isExpected = [&](const PolledAddress& line) {
        return line.expected && line.expected->identity == other.identity;
    };
    if ((known != nullptr && known->responds) || (own != nullptr && own->isFromUser)
        || std::ranges::any_of(m_addresses, isExpected)) {
        return;
    }
    const auto there = std::ranges::find_if(m_addresses, [&](const PolledAddress& line) {
        return !line.closed && line.poller->address() == other.address;
    });
    if (there != m_addresses.end() && there->known == nullptr && !there->expected) {
        there->expected = other;
    } else if (there == m_addresses.end() && m_plan.findsMembers && other.address.port != 0) {
        if (own != nullptr) {
            close(*own); // the member has a new address
        }
        if (m_hasPassword && !isCertified(other, from)) {
            leaveUnpolled(other, known);
            return;
        }
        const auto waiting = std::ranges::count(m_addresses, false, &PolledAddress::settled);
        if (known == nullptr && m_known.size() + static_cast<std::size_t>(waiting) >= maxMembers) {
            m_full = m_full || waiting == 0;
            return;
        }
        // Try the most likely login first, because each wrong password appears in the member's log.
        std::vector<Credentials> first{from.poller->credentials()};
        if (other.role != from.known->firstReport.role && !m_plan.credentials.password.empty()) {
            first.insert(first.begin(), m_plan.credentials);
        }
        auto contact = from.poller->contact();
        contact.address = other.address;
        contact.tls = other.tls || m_insistsOnTls ? m_tls : nullptr;
        auto& line = dial(std::move(contact), std::move(first));
        line.expected = other;
        line.verifiesWithOwnCa = from.verifiesWithOwnCa;
    } else if (auto* absent = known == nullptr ? add(other) : nullptr) {
        setUnreachable(*absent,
                       m_plan.findsMembers ? "it has no address of its own"
                                           : std::string(trace::noAddressReason));
    }
}

/// Returns true if a connection to the member opens only with a certificate of the user's own CA.
/// The machine's CAs do not count, because they certify any host for its owner.
bool Discovery::isCertified(const ReportedMember& other, const PolledAddress& from) const
{
    const bool isSocket = other.address.isPath() || other.address.host.starts_with('@');
    return !isSocket
        && from.verifiesWithOwnCa.value_or((other.tls || m_insistsOnTls)
                                           && !m_plan.caCertificate.empty());
}

/// Lists a member that must not get the password. A given address that has not responded yet may be
/// the same member under another name, so a new member waits for a later poll.
void Discovery::leaveUnpolled(const ReportedMember& other, TrackedMember* known)
{
    if (auto* member = known == nullptr && isSettled() ? add(other) : known) {
        member->firstReport.address = other.address;
        setUnreachable(*member, std::string(trace::noAddressReason));
    }
}

Discovery::TrackedMember* Discovery::add(const ReportedMember& as)
{
    if (m_known.size() == maxMembers) {
        m_full = true;
        return nullptr;
    }
    auto& known = m_known.emplace_back(TrackedMember{as});
    m_identities[as.identity] = &known;
    if (m_onResult) {
        assignId(known);
    }
    return &known;
}

/// Returns the member's name. If several members report the same name, appends the host, the port
/// or both to distinguish them.
std::string Discovery::distinctName(const TrackedMember& member) const
{
    constexpr std::size_t longestStem = 20;
    const auto& address = member.firstReport.address;
    bool sharesHost = false;
    bool hasOtherHost = false;
    for (const auto& other : m_known) {
        if (other.firstReport.name == member.firstReport.name
            && other.firstReport.address != address && !other.left) {
            (other.firstReport.address.host == address.host ? sharesHost : hasOtherHost) = true;
        }
    }
    auto name = wordOfName(member.firstReport.name);
    if (name.empty() || (!sharesHost && !hasOtherHost)) {
        return name;
    }
    return wordOfName(name.substr(0, longestStem) + (hasOtherHost ? "_" + address.host : ""))
        + (sharesHost ? fmt::format("_{}", address.port) : "");
}

void Discovery::assignId(TrackedMember& trackedMember)
{
    const auto model =
        std::ranges::find(m_models, trackedMember.firstReport.role, &node::Member::role);
    auto member = model != m_models.end() ? *model : node::Member{{}, "n", {}};
    const auto isFree = [this](const std::string& name) {
        return !name.empty() && std::ranges::none_of(m_known, [&](const TrackedMember& each) {
            return each.member.name == name;
        });
    };
    const auto stem = member.name.substr(0, member.name.find_first_of("0123456789"));
    member.name = distinctName(trackedMember);
    for (int count = 1; !isFree(member.name); ++count) {
        member.name = fmt::format("{}{}", stem, count);
    }
    member.id = NodeId(++m_numbered);
    member.takesRequests = false;
    trackedMember.member = std::move(member);
}

std::vector<node::Member> Discovery::numberMembers()
{
    m_known.sort([](const TrackedMember& a, const TrackedMember& b) {
        return std::tie(a.firstReport.role, a.firstReport.name, a.firstReport.address.host,
                        a.firstReport.address.port)
            < std::tie(b.firstReport.role, b.firstReport.name, b.firstReport.address.host,
                       b.firstReport.address.port);
    });
    std::vector<node::Member> members;
    for (auto& known : m_known) {
        assignId(known);
        members.push_back(known.member);
        // Discard the state: it was polled before members had ids, so it cannot refer to them.
        known.state = {};
    }
    return members;
}

void Discovery::startReporting(std::function<void(const PollResult&)> receiver)
{
    m_onResult = std::move(receiver);
    for (const auto& known : m_known) {
        if (!known.responds) {
            emitResult(PollResult::Kind::Unreachable, known, known.why);
        }
    }
    for (const auto& line : m_addresses) {
        line.poller->pollNow();
    }
}

void Discovery::setUnreachable(TrackedMember& member, const std::string& why)
{
    member.responds = false;
    member.state = {};
    member.symptoms.clear();
    member.named.clear();
    if (std::exchange(member.why, why) != why) {
        emitResult(PollResult::Kind::Unreachable, member, why);
    }
}

/// Returns the members that the responding members named in their last responses.
std::set<const Discovery::TrackedMember*> Discovery::referencedMembers() const
{
    std::set<const TrackedMember*> all;
    for (const auto& known : m_known) {
        for (const auto& identity : known.named) {
            all.insert(findByIdentity(identity));
        }
    }
    return all;
}

/// Marks a member as having left if it does not respond and no member names it. Stops polling its
/// discovered address, which may soon belong to another server that must not get the password.
void Discovery::findLeavers()
{
    const auto spokenOf = referencedMembers();
    for (auto& known : m_known) {
        const bool left = !known.responds && !spokenOf.contains(&known);
        if (!std::exchange(known.left, left) && left) {
            emitResult(PollResult::Kind::Left, known);
        }
        if (auto* line = left ? polledAddressOf(known) : nullptr;
            line != nullptr && !line->isFromUser) {
            close(*line);
        }
    }
}

void Discovery::emitResult(PollResult::Kind kind, const TrackedMember& member, std::string text,
                           std::string reporter) const
{
    if (m_onResult && (kind != PollResult::Kind::Overdue || member.state.exists())) {
        const auto now = m_loop.now();
        m_onResult({kind, now, member.member, member.state, now - member.asked, std::move(text),
                    std::move(reporter)});
    }
}

std::vector<trace::Symptom> Discovery::symptoms() const
{
    std::vector<trace::Symptom> all;
    for (const auto& known : m_known) {
        const auto& name = known.member.name;
        if (!known.responds && !known.left && known.why != trace::noAddressReason) {
            all.push_back(
                {trace::unreachedSymptom, name, "", name + " is not reached: " + known.why});
        } else if (!known.responds && !known.left && m_plan.findsMembers) {
            all.push_back({trace::notPolledSymptom, name, "",
                           fmt::format("To poll {} with your password, add {} to the addresses",
                                       name, known.firstReport.address.text()),
                           trace::Symptom::Level::Unwatched});
        }
        for (const auto& each : known.symptoms) {
            const auto* peer = findByIdentity(each.peer);
            all.push_back({each.name, name, peer != nullptr ? peer->member.name : each.peer,
                           name + ": " + each.text, each.level});
        }
    }
    if (m_full && !std::ranges::contains(all, "laneless", &trace::Symptom::name)) {
        all.push_back({"laneless", "", "", fmt::format("members beyond the first {}", maxMembers),
                       trace::Symptom::Level::Unwatched});
    }
    return all;
}

std::vector<session::LiveNode> Discovery::nodes() const
{
    using State = session::LiveNode::State;
    std::vector<session::LiveNode> nodes;
    for (const auto& known : m_known) {
        const auto line = std::ranges::find(m_addresses, &known, &PolledAddress::known);
        const auto& address =
            line != m_addresses.end() ? line->poller->address() : known.firstReport.address;
        const bool overdue = m_loop.now() - known.asked > 2 * m_plan.interval;
        const auto state = known.left ? State::Ended
            : !known.responds         ? State::Unreachable
            : overdue                 ? State::Silent
                                      : State::Connected;
        nodes.push_back({known.member.id, known.member.name,
                         address.port != 0 || address.isPath() ? address.text() : std::string(),
                         state, known.why});
    }
    for (const auto& line : m_addresses) {
        if (line.known == nullptr && line.isFromUser && !line.closed) {
            nodes.push_back({{},
                             "?",
                             line.poller->address().text(),
                             line.settled ? State::Unreachable : State::Connecting,
                             line.why});
        }
    }
    return nodes;
}

} // namespace lightcone::real::systems
