#include "engine/render/drawing/sentence.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace lightcone::render {

namespace {

/// Whether a note begins with the node's action ("votes for n1", "must propose 3") and not with
/// another subject.
bool beginsWithAction(const trace::RunInfo& about, std::string_view note)
{
    const auto word = note.substr(0, note.find_first_of(" ,:"));
    const auto isName = [&](const node::Member& member) { return member.name == word; };
    if (std::ranges::any_of(about.members, isName)
        || std::ranges::find(about.clients, word) != about.clients.end()) {
        return false;
    }
    constexpr std::array<std::string_view, 4> others{"can", "cannot", "may", "must"};
    return word.ends_with('s') || std::ranges::find(others, word) != others.end();
}

} // namespace

std::string noteWithNodeName(const trace::RunInfo& about, NodeId node, std::string_view note,
                             std::string_view shown)
{
    if (!node) {
        return std::string(shown);
    }
    return fmt::format("{}{}{}", about.nameOf(node), beginsWithAction(about, note) ? " " : " · ",
                       shown);
}

} // namespace lightcone::render
