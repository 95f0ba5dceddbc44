#include "engine/real/systems/watch/discovery.h"

#include "engine/trace/silence.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>
#include <fmt/format.h>
#include <tuple>
#include <utility>

namespace lightcone::real::systems {

namespace {

/// A member can have several, but a server must not fill our memory with them.
constexpr std::size_t maxIdentities = 16 * Discovery::maxMembers;

/// The first ones, then those of the plan, then none: Sentinels often have no password.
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

/// The credentials of an address, completed by those of the plan.
std::vector<Credentials> loginsOf(Credentials own, const Credentials& usual,
                                  Discovery::Logins logins)
{
    const bool isOnly = logins == Discovery::Logins::One;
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

/// A name from another machine as a word of queries; empty if it begins with no letter.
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

Discovery::Discovery(Loop& loop, WatchPlan plan, std::vector<node::Member> models,
                     MakeProbe makeProbe)
    : m_loop(loop)
    , m_plan(std::move(plan))
    , m_models(std::move(models))
    , m_makeProbe(std::move(makeProbe))
    , m_sweep(loop)
{
}

Result<void> Discovery::begin(const std::vector<Endpoint>& endpoints, Logins logins)
{
    m_logins = logins;
    auto tls = loadTls(
        {m_plan.authority, m_plan.certificate, m_plan.key, m_plan.passphrase, m_plan.serverName});
    if (!tls) {
        return tls.error();
    }
    m_tls = std::move(*tls);
    const bool usually = !m_plan.authority.empty() || !m_plan.certificate.empty()
        || !m_plan.serverName.empty()
        || std::ranges::any_of(endpoints, [](const auto& each) { return each.tls == true; });
    for (const auto& each : endpoints) {
        const bool secure = each.tls.value_or(usually);
        m_insistsOnTls = m_insistsOnTls || secure;
        Contact contact{.address = {each.host, each.port},
                        .tls = secure ? m_tls : nullptr,
                        .scheme = each.scheme,
                        .resource = each.resource,
                        .options = each.options};
        dial(std::move(contact), loginsOf(each.credentials, m_plan.credentials, logins)).isFromUser =
            true;
    }
    return {};
}

Discovery::Line& Discovery::dial(Contact contact, std::vector<Credentials> first)
{
    auto tries = m_logins == Logins::One ? std::vector{first.back()}
                                         : credentialsToTry(std::move(first), m_plan);
    auto& line = m_lines.emplace_back();
    const auto makeProbe = [this](const Contact& withLogin) {
        return m_makeProbe(withLogin, [this](std::string_view identity) {
            const auto* known = knownAs(identity);
            return known != nullptr ? known->member.id : NodeId();
        });
    };
    Poller::Handlers handlers{[this, &line](Reading reading, Instant asked) {
                                  answered(line, std::move(reading), asked);
                              },
                              [this, &line](const std::string& why) { failed(line, why); },
                              [this, &line] {
                                  if (line.known != nullptr && line.known->answers) {
                                      tell(PollResult::Kind::Overdue, *line.known);
                                      ageReportsOf(*line.known);
                                  }
                              }};
    line.poller = std::make_unique<Poller>(m_loop, m_plan, std::move(contact), std::move(tries),
                                           makeProbe, std::move(handlers));
    return line;
}

void Discovery::close(Line& line)
{
    line.closed = true;
    line.known = nullptr;
    m_sweep.set({}, [this] { m_lines.remove_if([](const Line& each) { return each.closed; }); });
}

bool Discovery::isSettled() const
{
    return std::ranges::all_of(m_lines, &Line::settled);
}

bool Discovery::anyAnswers() const
{
    return std::ranges::any_of(m_known, &Known::answers);
}

Discovery::Known* Discovery::knownAs(std::string_view identity) const
{
    const auto found = m_identities.find(identity);
    return found != m_identities.end() ? found->second : nullptr;
}

Discovery::Line* Discovery::lineOf(const Known& known)
{
    const auto found = std::ranges::find(m_lines, &known, &Line::known);
    return found != m_lines.end() ? &*found : nullptr;
}

void Discovery::answered(Line& line, Reading reading, Instant asked)
{
    if (line.closed) {
        return;
    }
    line.settled = true;
    line.why.clear();
    auto* known = identify(reading);
    if (auto* before = line.known; before != nullptr && before != known) {
        line.known = nullptr;
        silence(*before, "another member answers at its address");
    }
    if (known == nullptr) {
        line.why = "there are too many members";
        return;
    }
    const auto expected = std::exchange(line.expected, std::nullopt);
    if (expected && knownAs(expected->identity) == nullptr) {
        if (auto* absent = add(*expected)) {
            silence(*absent, "another member answers at its address");
        }
    }
    if (!assign(line, *known)) {
        return;
    }
    reading.others.resize(std::min(reading.others.size(), maxIdentities));
    known->instance = std::move(reading.instance);
    known->state = std::move(reading.state);
    known->symptoms = std::move(reading.symptoms);
    known->asked = asked;
    known->answers = true;
    known->reporter = nullptr;
    known->left = false;
    known->why.clear();
    known->named.clear();
    tell(PollResult::Kind::Answer, *known, line.poller->address().text());
    for (const auto& other : reading.others) {
        known->named.insert(other.identity);
        if (other.state.exists()) {
            takeReport(other, *known);
        } else {
            hearOf(other, line);
        }
    }
    silenceUnreported();
    if (reading.tellsMembers) {
        findLeavers();
    }
}

/// One process may be known by several addresses, such as localhost and 127.0.0.1.
Discovery::Known* Discovery::identify(const Reading& reading)
{
    if (auto* known = knownAs(reading.self.identity)) {
        return known;
    }
    const auto same = std::ranges::find(m_known, reading.instance, &Known::instance);
    if (reading.instance.empty() || same == m_known.end()) {
        return add(reading.self);
    }
    if (m_identities.size() < maxIdentities) {
        m_identities.emplace(reading.self.identity, &*same);
    }
    return &*same;
}

/// A member has one line: one that works, and rather a given one. Returns whether it is this one.
bool Discovery::assign(Line& line, Known& known)
{
    auto* other = lineOf(known);
    if (other != nullptr && other != &line) {
        if (known.answers && (other->isFromUser || !line.isFromUser)) {
            close(line);
            return false;
        }
        other->known = nullptr;
        if (!other->isFromUser) {
            close(*other);
        }
    }
    line.known = &known;
    return true;
}

void Discovery::failed(Line& line, const std::string& why)
{
    if (line.closed) {
        return;
    }
    line.settled = true;
    line.why = why;
    if (const auto expected = std::exchange(line.expected, std::nullopt)) {
        auto* known = knownAs(expected->identity);
        known = known != nullptr ? known : add(*expected);
        if (known != nullptr && lineOf(*known) == nullptr) {
            line.known = known;
        } else if (!line.isFromUser) {
            close(line);
        }
    }
    if (line.known != nullptr) {
        silence(*line.known, why);
        ageReportsOf(*line.known);
    }
}

/// Its address is never dialled. If the user has given it, its own answers count instead.
void Discovery::takeReport(const KnownMember& other, const Known& reporter)
{
    auto* known = knownAs(other.identity);
    known = known != nullptr ? known : add(other);
    if (known == nullptr || lineOf(*known) != nullptr) {
        return;
    }
    known->as.address = other.address;
    known->state = other.state;
    known->asked = reporter.asked;
    known->answers = true;
    known->reporter = &reporter;
    known->left = false;
    known->why.clear();
    tell(PollResult::Kind::Answer, *known, {}, reporter.member.name);
}

/// That a member is silent says nothing of those for which it speaks. Their states only get older.
void Discovery::ageReportsOf(const Known& reporter) const
{
    for (const auto& known : m_known) {
        if (known.reporter == &reporter) {
            tell(PollResult::Kind::Overdue, known);
        }
    }
}

void Discovery::silenceUnreported()
{
    const auto spokenOf = named();
    for (auto& known : m_known) {
        if (known.reporter != nullptr && known.reporter->answers && known.answers
            && !spokenOf.contains(&known)) {
            silence(known, "it is no longer reported");
        }
    }
}

/// A member that is new gets a line first. It becomes known with the answer or the failure, because
/// it may turn out to be an old one.
void Discovery::hearOf(const KnownMember& other, const Line& from)
{
    auto* known = knownAs(other.identity);
    auto* own = known != nullptr ? lineOf(*known) : nullptr;
    const auto isExpected = [&](const Line& line) {
        return line.expected && line.expected->identity == other.identity;
    };
    if ((known != nullptr && known->answers) || (own != nullptr && own->isFromUser)
        || std::ranges::any_of(m_lines, isExpected)) {
        return;
    }
    const auto there = std::ranges::find_if(m_lines, [&](const Line& line) {
        return !line.closed && line.poller->address() == other.address;
    });
    if (there != m_lines.end() && there->known == nullptr && !there->expected) {
        there->expected = other;
    } else if (there == m_lines.end() && m_plan.findsMembers && other.address.port != 0) {
        const auto waiting = std::ranges::count(m_lines, false, &Line::settled);
        if (known == nullptr && m_known.size() + static_cast<std::size_t>(waiting) >= maxMembers) {
            m_full = m_full || waiting == 0;
            return;
        }
        if (own != nullptr) {
            close(*own); // it has moved
        }
        // A wrong password stands in the member's log, so the likeliest comes first.
        std::vector<Credentials> first{from.poller->credentials()};
        if (other.role != from.known->as.role && !m_plan.credentials.password.empty()) {
            first.insert(first.begin(), m_plan.credentials);
        }
        auto contact = from.poller->contact();
        contact.address = other.address;
        contact.tls = other.tls || m_insistsOnTls ? m_tls : nullptr;
        dial(std::move(contact), std::move(first)).expected = other;
    } else if (auto* absent = known == nullptr ? add(other) : nullptr) {
        silence(*absent,
                m_plan.findsMembers ? "it has no address of its own"
                                    : std::string(trace::noAddressReason));
    }
}

Discovery::Known* Discovery::add(const KnownMember& as)
{
    if (m_known.size() == maxMembers) {
        m_full = true;
        return nullptr;
    }
    auto& known = m_known.emplace_back(Known{as});
    m_identities[as.identity] = &known;
    if (m_tell) {
        number(known);
    }
    return &known;
}

/// Members that call themselves the same are told apart by their hosts, or else their ports.
std::string Discovery::distinctName(const Known& known) const
{
    constexpr std::size_t longestStem = 20;
    const auto& address = known.as.address;
    bool sharesHost = false;
    bool hasOtherHost = false;
    for (const auto& other : m_known) {
        if (other.as.name == known.as.name && other.as.address != address && !other.left) {
            (other.as.address.host == address.host ? sharesHost : hasOtherHost) = true;
        }
    }
    auto name = wordOfName(known.as.name);
    if (name.empty() || (!sharesHost && !hasOtherHost)) {
        return name;
    }
    return wordOfName(name.substr(0, longestStem) + (hasOtherHost ? "_" + address.host : ""))
        + (sharesHost ? fmt::format("_{}", address.port) : "");
}

void Discovery::number(Known& known)
{
    const auto model = std::ranges::find(m_models, known.as.role, &node::Member::role);
    auto member = model != m_models.end() ? *model : node::Member{{}, "n", {}};
    const auto isFree = [this](const std::string& name) {
        return !name.empty() && std::ranges::none_of(m_known, [&](const Known& each) {
            return each.member.name == name;
        });
    };
    const auto stem = member.name.substr(0, member.name.find_first_of("0123456789"));
    member.name = distinctName(known);
    for (int count = 1; !isFree(member.name); ++count) {
        member.name = fmt::format("{}{}", stem, count);
    }
    member.id = NodeId(++m_numbered);
    member.takesRequests = false;
    known.member = std::move(member);
}

std::vector<node::Member> Discovery::open()
{
    m_known.sort([](const Known& a, const Known& b) {
        return std::tie(a.as.role, a.as.name, a.as.address.host, a.as.address.port)
            < std::tie(b.as.role, b.as.name, b.as.address.host, b.as.address.port);
    });
    std::vector<node::Member> members;
    for (auto& known : m_known) {
        number(known);
        members.push_back(known.member);
        known.state = {}; // it names no members, because they had no numbers
    }
    return members;
}

void Discovery::report(std::function<void(const PollResult&)> receiver)
{
    m_tell = std::move(receiver);
    for (const auto& known : m_known) {
        if (!known.answers) {
            tell(PollResult::Kind::Silence, known, known.why);
        }
    }
    for (const auto& line : m_lines) {
        line.poller->hurry();
    }
}

void Discovery::silence(Known& known, const std::string& why)
{
    known.answers = false;
    known.state = {};
    known.symptoms.clear();
    known.named.clear();
    if (std::exchange(known.why, why) != why) {
        tell(PollResult::Kind::Silence, known, why);
    }
}

/// By the members that answer.
std::set<const Discovery::Known*> Discovery::named() const
{
    std::set<const Known*> all;
    for (const auto& known : m_known) {
        for (const auto& identity : known.named) {
            all.insert(knownAs(identity));
        }
    }
    return all;
}

/// The address of a member that has left may soon be somebody else's, who must get no password.
void Discovery::findLeavers()
{
    const auto spokenOf = named();
    for (auto& known : m_known) {
        const bool left = !known.answers && !spokenOf.contains(&known);
        if (!std::exchange(known.left, left) && left) {
            tell(PollResult::Kind::Left, known);
        }
        if (auto* line = left ? lineOf(known) : nullptr; line != nullptr && !line->isFromUser) {
            close(*line);
        }
    }
}

void Discovery::tell(PollResult::Kind kind, const Known& known, std::string text,
                     std::string reporter) const
{
    if (m_tell && (kind != PollResult::Kind::Overdue || known.state.exists())) {
        const auto now = m_loop.now();
        m_tell({kind, now, known.member, known.state, now - known.asked, std::move(text),
                std::move(reporter)});
    }
}

std::vector<trace::Symptom> Discovery::symptoms() const
{
    std::vector<trace::Symptom> all;
    for (const auto& known : m_known) {
        const auto& name = known.member.name;
        if (!known.answers && !known.left && known.why != trace::noAddressReason) {
            all.push_back(
                {trace::unreachedSymptom, name, "", name + " is not reached: " + known.why});
        }
        for (const auto& each : known.symptoms) {
            const auto* peer = knownAs(each.peer);
            all.push_back({each.name, name, peer != nullptr ? peer->member.name : each.peer,
                           name + ": " + each.text, each.level});
        }
    }
    if (m_full && std::ranges::count(all, "laneless", &trace::Symptom::name) == 0) {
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
        const auto line = std::ranges::find(m_lines, &known, &Line::known);
        const auto& address = line != m_lines.end() ? line->poller->address() : known.as.address;
        const bool overdue = m_loop.now() - known.asked > 2 * m_plan.interval;
        const auto state = known.left ? State::Ended
            : !known.answers          ? State::Unreachable
            : overdue                 ? State::Silent
                                      : State::Connected;
        nodes.push_back({known.member.id, known.member.name,
                         address.port != 0 || address.isPath() ? address.text() : std::string(),
                         state, known.why});
    }
    for (const auto& line : m_lines) {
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
