#include "engine/acts/stored_act.h"

#include "engine/node/catalog.h"
#include "engine/trace/event_text.h"

#include <algorithm>
#include <charconv>

namespace lightcone::acts {
namespace {

constexpr std::string_view verbWords[]{
    "crash",     "restart", "start", "pause",   "resume",  "isolate", "cut",  "heal",      "close",
    "partition", "link",    "link",  "network", "network", "deliver", "drop", "duplicate", "delay",
    "pick",      "fire",    "rule",  "unrule",  "clock",   "disk",    "disk", "request",   "load"};

bool needsOperator(const node::Card& card, std::string_view name)
{
    const auto found = std::ranges::find(card.requests, name, &node::RequestCard::name);
    return found != card.requests.end() && found->needsOperator;
}

} // namespace

StoredAct actOf(const trace::About& about, const trace::Event& event)
{
    const auto line = event.kind == trace::Kind::Act ? trace::textOf(event) : std::string();
    std::vector<std::string> words(1);
    bool quoted = false;
    for (const char c : line) {
        if (c == '"' || c == '(' || c == ')') {
            quoted = !quoted;
        } else if (c == ' ' && !quoted) {
            words.emplace_back();
        } else if (c != '{' && c != '}') {
            words.back() += c;
        }
    }
    StoredAct act{static_cast<Verb>(std::ranges::find(verbWords, words[0]) - verbWords)};
    if (act.verb == Verb::Other) {
        return act;
    }
    act.verb = act.verb == Verb::ChangeLink && words.back() == "reset" ? Verb::ResetLink
        : act.verb == Verb::ChangeNetwork && words.back() == "reset"   ? Verb::ResetNetwork
        : act.verb == Verb::SetDisk && words.back() == "replace"       ? Verb::ReplaceDisk
                                                                       : act.verb;
    for (const auto& word : words) {
        if (const auto node = about.names().find(word); node && !isClient(*node)) {
            act.nodes.push_back(*node);
        } else if (word.starts_with('#')) {
            std::from_chars(word.data() + 1, word.data() + word.size(), act.message.value);
        }
        const auto take = [&](std::string_view key, auto parse, auto& into) {
            if (const auto value =
                    word.starts_with(key) ? parse(word.substr(key.size())) : fail({})) {
                into = *value;
            }
        };
        take("latency=", faults::parseLatency, act.link.latency);
        take("loss=", faults::parseChance, act.link.loss);
        take("duplicate=", faults::parseChance, act.link.duplicate);
        take("reorder=", faults::parseChance, act.link.reorder);
        take("reorderBy=", faults::readTime, act.link.reorderBy);
        take("bandwidth=", faults::parseBandwidth, act.link.bandwidth);
    }
    if (act.verb == Verb::Request && words.size() > 1) {
        act.request =
            line.substr(0, std::min(line.rfind(" from "), line.rfind(" to "))).erase(0, 8);
        const auto* protocol = node::findProtocol(about.card.id);
        act.isOfOperator =
            needsOperator(protocol != nullptr ? protocol->card() : about.card, words[1]);
    } else if (const auto equals = line.find('=', line.rfind(')') + 1);
               equals != std::string::npos) {
        act.settings = line.substr(line.rfind(' ', equals) + 1);
    }
    return act;
}

} // namespace lightcone::acts
