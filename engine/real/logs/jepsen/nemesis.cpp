#include "engine/real/logs/jepsen/jepsen_import.h"
#include "engine/real/logs/members/format_scanner.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::logs {

namespace edn = analysis::history::edn;
using trace::Kind;

namespace {

/// Returns the event kind for a nemesis keyword such as ":kill", ":paused" or ":restarted".
std::optional<Kind> faultOfWord(std::string_view word)
{
    constexpr std::array<std::pair<std::string_view, Kind>, 7> words{{{"kill", Kind::Crash},
                                                                      {"crash", Kind::Crash},
                                                                      {"terminate", Kind::Crash},
                                                                      {"pause", Kind::Pause},
                                                                      {"resume", Kind::Resume},
                                                                      {"restart", Kind::Restart},
                                                                      {"start", Kind::Restart}}};
    const auto* found =
        std::ranges::find_if(words, [&](const auto& each) { return word.starts_with(each.first); });
    return found != words.end() ? std::optional(found->second) : std::nullopt;
}

} // namespace

/// Adds a nemesis operation and the faults that it reports. The nemesis logs each operation twice:
/// the invocation, and then the result. Only the result has a value in one of the forms below.
EventRef NemesisImporter::addOperation(const edn::Value& operation, EventLine line)
{
    const auto* function = operation.find("f");
    const auto* value = operation.find("value");
    const bool says = value != nullptr && value->kind != edn::Kind::Nil;
    const auto name = function != nullptr ? function->text : std::string();
    const auto text = fmt::format("nemesis {}{}", name, says ? " " + edn::toText(*value) : "");
    line.text = text;
    line.topic = "nemesis";
    const auto mark = m_builder.addEvent(line, Kind::Act);
    line.text = {};
    if (!says) {
        return mark;
    }
    if (value->children.size() == 2 && value->children[0].isKeyword("isolated")) {
        cut(value->children[1], line);
    } else if (std::string_view old = value->text; takePrefix(old, "Cut off ")) {
        edn::Reader reader(old);
        if (const auto grudge = reader.next(); grudge && *grudge) {
            cut(**grudge, line);
        }
    } else if (value->text == "network-healed" || value->text == "fully connected") {
        heal(line);
    } else if (value->kind == edn::Kind::Map) {
        addNodeFaults(name, *value, line);
    }
    return mark;
}

/// Cuts the links in a Jepsen "grudge", which maps each node to the nodes whose packets it drops.
void NemesisImporter::cut(const edn::Value& grudge, const EventLine& line)
{
    std::set<Link> links;
    for (std::size_t i = 0; grudge.kind == edn::Kind::Map && i + 1 < grudge.children.size();
         i += 2) {
        const auto to = m_builder.node(grudge.children[i].text);
        for (const auto& each : grudge.children[i + 1].children) {
            const Link link{m_builder.node(each.text), to};
            if (link.first && link.second && link.first != link.second
                && m_cut.insert(link).second) {
                links.insert(link);
            }
        }
    }
    for (const auto& [from, to] : links) {
        if (const bool both = links.contains({to, from}); !both || from < to) {
            m_builder.cut(line, from, to, both ? trace::Direction::Both : trace::Direction::OneWay);
        }
    }
}

void NemesisImporter::heal(const EventLine& line)
{
    for (const auto& [from, to] : m_cut) {
        if (const bool both = m_cut.contains({to, from}); !both || from < to) {
            m_builder.heal(line, from, to,
                           both ? trace::Direction::Both : trace::Direction::OneWay);
        }
    }
    m_cut.clear();
}

/// Adds the crashes, pauses and restarts in a result such as `:kill {"n1" :done}`, `:start {"n1"
/// [:paused "db"]}` or `:stop {:restarted #{"n1"}}`.
void NemesisImporter::addNodeFaults(std::string_view function, const edn::Value& outcome,
                                    const EventLine& line)
{
    for (std::size_t i = 0; i + 1 < outcome.children.size(); i += 2) {
        const auto& key = outcome.children[i];
        const auto& value = outcome.children[i + 1];
        if (key.kind == edn::Kind::Text) {
            const auto& word = value.children.empty() ? value : value.children.front();
            const auto text =
                word.kind == edn::Kind::Keyword ? faultOfWord(word.text) : std::nullopt;
            if (const auto kind = text ? text : faultOfWord(function)) {
                addLifeEvent(key.text, *kind, line);
            }
        } else if (const auto kind = faultOfWord(key.text)) {
            for (const auto& node :
                 value.children.empty() ? std::span(&value, 1) : std::span(value.children)) {
                if (node.kind == edn::Kind::Text) {
                    addLifeEvent(node.text, *kind, line);
                }
            }
        }
    }
}

/// Adds the event only if it changes the node's state. Jepsen starts and resumes all nodes,
/// including those that are already running.
void NemesisImporter::addLifeEvent(std::string_view node, Kind kind, EventLine line)
{
    line.node = m_builder.node(node);
    auto& down = m_down.try_emplace(line.node, Kind::Start).first->second;
    const bool changes = kind == Kind::Restart ? down == Kind::Crash
        : kind == Kind::Resume                 ? down == Kind::Pause
                                               : down != Kind::Crash && down != kind;
    if (changes) {
        down = kind;
        m_builder.addEvent(line, kind);
    }
}

} // namespace lightcone::real::logs
