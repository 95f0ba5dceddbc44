#include "engine/describe/utf8.h"
#include "engine/explain/episodes/card_rows.h"
#include "engine/explain/episodes/findings.h"
#include "engine/explain/episodes/wording/narrator.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/duration_text.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

namespace lightcone::explain::episodes {
namespace {

using namespace std::chrono_literals;

std::string shortened(std::string_view text)
{
    constexpr std::size_t longest = 400;
    const auto shown = describe::utf8Prefix(text.substr(0, text.find('\n')), longest);
    return std::string(shown) + (shown.size() < text.size() ? "…" : "");
}

} // namespace

Narrator::Narrator(const Episode& episode, const trace::About& about, const render::Vocabulary& vocabulary)
    : m_episode(episode)
    , m_about(about)
    , m_vocabulary(vocabulary)
{
}

std::string Narrator::say(std::string_view pattern, const Placeholders& places) const
{
    const auto translated = m_vocabulary.translate(pattern);
    std::string_view rest = translated;
    std::string text;
    for (auto open = rest.find('{'); open != std::string_view::npos; open = rest.find('{')) {
        const auto close = rest.find('}', open);
        if (close == std::string_view::npos) {
            break;
        }
        text.append(rest.substr(0, open));
        text += placeholderValue(rest.substr(open + 1, close - open - 1), places);
        rest.remove_prefix(close + 1);
    }
    return text.append(rest);
}

std::string_view Narrator::valueOf(std::string_view name) const
{
    const auto found = std::ranges::find(m_episode.values, name, &Placeholders::value_type::first);
    return found != m_episode.values.end() ? std::string_view(found->second) : std::string_view();
}

std::string Narrator::placeholderValue(std::string_view name, const Placeholders& places) const
{
    const auto& episode = m_episode;
    if (const auto given = std::ranges::find(places, name, &Placeholders::value_type::first);
        given != places.end()) {
        return given->second;
    }
    if (name == "node" || name == "former") {
        return name == "node" ? names(episode.nodes) : m_about.nameOf(episode.former);
    }
    if (name == "count" || name == "amount") {
        return render::grouped(name == "count" ? episode.count : episode.amount);
    }
    if (name == "peers" && !episode.groups.empty()) {
        return names(episode.groups.front());
    }
    if (name == "actor") {
        return m_vocabulary.translate(valueOf(name) == "lesson"         ? "The lesson"
                                : valueOf(name) == "operator" ? "An operator"
                                                              : "You");
    }
    if (name == "duration") {
        return time(episode.to - episode.from);
    }
    if (name == "text") {
        return shortened(m_vocabulary.translate(episode.text));
    }
    if (name == "epoch" && episode.kind != Kind::OfProtocol) {
        return epochText(episode.epoch);
    }
    return shortened(m_vocabulary.translate(valueOf(name)));
}

std::string Narrator::epochText(std::uint64_t epoch) const
{
    const auto& state = m_about.card.state;
    const auto field = state ? state->fieldWith(describe::Facet::Epoch) : std::nullopt;
    return m_vocabulary.named(field ? state->fields[*field].name : "term") + " " + std::to_string(epoch);
}

std::string Narrator::sentence(const std::string& title) const
{
    const bool isComplete = title.ends_with('.') || title.ends_with("。") || title.ends_with("…");
    return isComplete ? title : say("{sentence}.", {{"sentence", title}});
}

std::string Narrator::listed(const std::vector<std::string>& all) const
{
    constexpr std::size_t maximum = 4;
    if (all.size() < 2) {
        return all.empty() ? "?" : all.front();
    }
    auto list = all.front();
    for (std::size_t i = 1; i + 1 < std::min(all.size(), maximum); ++i) {
        list = say("{list}, {next}", {{"list", list}, {"next", all[i]}});
    }
    return all.size() <= maximum
        ? say("{list} and {last}", {{"list", list}, {"last", all.back()}})
        : say("{list} and {number} more",
              {{"list", list}, {"number", render::grouped(all.size() - maximum + 1)}});
}

std::string Narrator::names(std::span<const NodeId> nodes) const
{
    std::vector<std::string> all;
    std::ranges::transform(nodes, std::back_inserter(all),
                           [&](NodeId node) { return m_about.nameOf(node); });
    return listed(all);
}

std::string Narrator::time(Duration duration) const
{
    const auto grain = m_episode.grain;
    if (duration < grain) {
        return say(grain == 1s ? "less than a second" : "less than {time}",
                   {{"time", trace::durationText(grain, grain)}});
    }
    const auto text = trace::durationText(duration, grain);
    return grain >= 50ms ? say("about {time}", {{"time", text}}) : text;
}

bool Narrator::hasDuration() const
{
    return trace::capabilitiesOf(m_about).seesTimes && m_episode.to > m_episode.from;
}

EpisodeText Narrator::formatWithoutCauses(bool isNested) const
{
    if (is(Type::Condition)) {
        return ofSymptoms();
    }
    if (m_episode.logged && m_episode.count == 1) {
        return ofLog();
    }
    if (m_episode.logged && m_episode.kind != Kind::Election) {
        return {say("{what}, {count} times", {{"what", loggedTitle()}})};
    }
    switch (m_episode.kind) {
    case Kind::Start:
        return start();
    case Kind::Fault:
        return is(Type::Earlier) ? digest() : !is(Type::Labelled) ? fault() : ofProtocol();
    case Kind::Recovery:
        return !is(Type::Labelled) ? recovery() : ofProtocol();
    case Kind::Election:
        return election(isNested);
    case Kind::Outage:
        return is(Type::Outage) ? outage() : requests();
    case Kind::CatchUp:
        return replica(isNested);
    case Kind::LostWrite:
        return lostWrite();
    case Kind::OfProtocol:
        return ofProtocol();
    case Kind::BrokenCheck:
        break;
    }
    EpisodeText text{
        say("The invariant “{check}” is violated", {{"check", m_vocabulary.translate(m_episode.label)}}),
        {sentence(say("{text}"))},
        describe::Tone::Bad};
    if (m_episode.count > 1) {
        text.lines.push_back(say("The invariant was violated {count} times."));
    }
    return text;
}

EpisodeText Narrator::alone() const
{
    auto formatter = formatWithoutCauses(false);
    if (auto why = because(); !why.empty()) {
        formatter.lines.insert(formatter.lines.begin(), std::move(why));
        return formatter;
    }
    const auto line = reason();
    const bool needsCause = m_episode.kind == Kind::Election
        ? !m_episode.logged && !is(Type::Rival) && (m_episode.former || is(Type::StepDown))
        : m_episode.kind == Kind::LostWrite || is(Type::Lag)
            || (m_episode.kind == Kind::Outage && formatter.lines.empty());
    if (!line.empty()) {
        formatter.lines.push_back(line);
    }
    if (!m_episode.timeByNode.empty()) {
        formatter.lines.push_back(timeByNodeText());
    } else if (line.empty() && needsCause && !m_episode.follows && valueOf("cause").empty()) {
        formatter.lines.push_back(say("The cause is not known."));
    }
    return formatter;
}

std::vector<std::string> Narrator::under(const Episode& parent) const
{
    const auto has = [&](Type type) {
        return std::ranges::count(parent.consequences, type, &Episode::type) > 0;
    };
    // Nobody is served before the first leader.
    if (parent.kind == Kind::Start || (is(Type::Backlog) && !m_episode.open && has(Type::Slow))) {
        return {};
    }
    auto formatter = formatWithoutCauses(true);
    auto lines = std::move(formatter.lines);
    const bool hasFailed = failuresIn(m_episode.cost) > 0 && !is(Type::Outage);
    // The first answer's reason need not be that of most, and their cause follows.
    if (hasFailed && m_episode.count > 1 && m_episode.follows
        && !m_about.card.pictures.waits.empty()) {
        lines.clear();
    }
    lines.insert(lines.begin(), sentence(formatter.title));
    if (hasFailed && m_episode.cost.latency > Duration::zero()) {
        lines.front() = say(m_episode.count == 1 ? "{sentence} The request took {time}."
                                                 : "{sentence} The requests took up to {time}.",
                            {{"sentence", lines.front()}, {"time", time(m_episode.cost.latency)}});
    }
    // The title of its fault is cause enough for what the cluster did about it.
    const auto why = m_episode.trigger.kind;
    const bool isWin = m_episode.is(Type::Elected, Type::Failover);
    const bool isJoint =
        !m_episode.reasons.empty() && m_episode.reasons.front().cause.faults.size() > 1;
    const bool isPlain = why == Trigger::Kind::SteppedDown
        || (why == Trigger::Kind::Down && !is(Type::Failover))
        || (!isWin && (!is(Type::Unwon) || has(Type::Elected) || m_episode.faults.size() > 1));
    if (auto line = isPlain ? "" : because(); !line.empty()) {
        lines.insert(lines.begin(), std::move(line));
    } else if (!isPlain || (!isCost(m_episode) && isJoint && !has(Type::Outage))) {
        lines.push_back(reason());
        std::erase(lines, "");
    }
    return lines;
}

std::vector<std::string> presentOf(const EpisodeLog& episodeLog, const trace::About& about,
                                   const render::Vocabulary& vocabulary)
{
    using Service = Present::Service;
    const Episode none;
    const Narrator narrator(none, about, vocabulary);
    const auto& present = episodeLog.present;
    std::vector<std::string> lines;
    const auto tell = [&](const std::vector<NodeId>& nodes, const char* one, const char* several) {
        if (!nodes.empty()) {
            lines.push_back(
                narrator.say(nodes.size() == 1 ? one : several, {{"node", narrator.names(nodes)}}));
        }
    };
    const auto count = [&](std::uint64_t number, const char* one, const char* several) {
        if (number > 0) {
            lines.push_back(
                narrator.say(number == 1 ? one : several, {{"count", render::grouped(number)}}));
        }
    };
    if (present.hasLeaders && present.leaders.empty()) {
        const auto source = trace::capabilitiesOf(about);
        const bool isSure = source.seesCrashes && !source.readsLines && present.silent.empty()
            && present.unseen.empty();
        lines.push_back(narrator.say(isSure ? "There is no leader." : "No leader is known."));
    }
    tell(present.leaders, "{node} leads.", "{node} lead.");
    if (!trace::capabilitiesOf(about).readsLines) { // a log may just have ended
        tell(present.staleLeaders, "{node} still believes that it leads.",
             "{node} still believe that they lead.");
    }
    if (const auto* seen = patternOfUnwatchedClients(present, about)) {
        lines.push_back(
            narrator.say(seen, {{"time", durationText(present.unserved, about, vocabulary)}}));
    } else if (present.service != Service::Unknown) {
        lines.push_back(narrator.say(
            present.service == Service::Idle         ? "No client is sending requests."
                : present.service == Service::Served ? "Clients are served."
                : present.service == Service::Partly ? "Some requests fail or hang."
                                                     : "No request has succeeded for {time}.",
            {{"time", durationText(present.unserved, about, vocabulary)}}));
    }
    if (present.service == Service::Unserved && !episodeLog.outages.empty()
        && episodeLog.outages.back().errorResponses > 0) {
        lines.push_back(narrator.say("Requests in that time got responses, but failed."));
    }
    tell(present.down, "{node} is down.", "{node} are down.");
    tell(present.paused, "{node} is paused.", "{node} are paused.");
    tell(present.silent, "{node} does not respond.", "{node} do not respond.");
    tell(present.unseen, "{node} is not observed.", "{node} are not observed.");
    tell(present.removed, "{node} was removed.", "{node} were removed.");
    tell(present.cutOff, "{node} is cut off.", "{node} are cut off.");
    count(present.cutLinks, "A link is cut.", "{count} links are cut.");
    count(present.disturbances, "A fault is still active.", "{count} faults are still active.");
    std::ranges::move(narrator.lasting(present), std::back_inserter(lines));
    for (const auto& episode : present.stuck) {
        if (const auto* row = rowNamed(about, episode.label)) {
            lines.push_back(
                narrator.sentence(Narrator(episode, about, vocabulary).say(meaningOf(*row, "now"))));
        }
    }
    for (const auto& episode : episodeLog.episodes) {
        if (episode.open && episode.isCondition) {
            lines.push_back(narrator.sentence(Narrator(episode, about, vocabulary).alone().title));
        }
    }
    return lines;
}

std::string durationText(Duration duration, const trace::About& about, const render::Vocabulary& vocabulary)
{
    const auto source = trace::capabilitiesOf(about);
    Episode scale;
    scale.grain = !source.seesRequests ? 100ms : source.readsLines ? 1ms : 0ms;
    return source.seesTimes ? Narrator(scale, about, vocabulary).time(duration) : "";
}

std::string instantText(Instant at, const trace::About& about)
{
    if (!trace::capabilitiesOf(about).seesTimes) {
        return {};
    }
    const auto seconds = std::chrono::duration<double>(at.time_since_epoch()).count();
    if (std::abs(seconds) < 99.95) {
        return trace::secondsText(at.time_since_epoch(), 1);
    }
    const auto whole = static_cast<std::int64_t>(std::abs(seconds) + 0.05);
    const auto* sign = seconds < 0 ? "-" : "";
    return whole < 3600
        ? fmt::format("{}{}:{:02}", sign, whole / 60, whole % 60)
        : fmt::format("{}{}:{:02}:{:02}", sign, whole / 3600, whole / 60 % 60, whole % 60);
}

std::string_view toText(Kind kind)
{
    constexpr std::array<std::string_view, 9> names{"start",     "fault",       "recovery",
                                                    "election",  "outage",      "catchUp",
                                                    "lostWrite", "brokenCheck", "ofProtocol"};
    return names.at(static_cast<std::size_t>(kind));
}

std::string_view toText(Trigger::Kind kind)
{
    constexpr std::array<std::string_view, 13> names{
        "unknown",  "down",    "paused", "cut",      "lost",     "late",     "steppedDown",
        "handOver", "request", "timer",  "noQuorum", "noLeader", "wrongNode"};
    return names.at(static_cast<std::size_t>(kind));
}

std::string_view toText(Present::Service service)
{
    constexpr std::array<std::string_view, 6> names{"unknown", "idle",     "served",
                                                    "partly",  "unserved", "noneSeen"};
    return names.at(static_cast<std::size_t>(service));
}

} // namespace lightcone::explain::episodes
