#include "engine/faults/actions/menus.h"

namespace lightcone::faults::actions {

using trace::Life;

namespace {

/// Returns true if the menu offers the verb for a node in this life state. To save space, the node
/// bar omits pause and resume for a node that is down.
bool fitsLife(Verb verb, MenuSection menu, Life life)
{
    if (verb == Verb::Crash || verb == Verb::Restart || verb == Verb::Start) {
        return verb == applicableVerb(life, Verb::Crash);
    }
    if (verb == Verb::Pause || verb == Verb::Resume) {
        return verb == applicableVerb(life, Verb::Pause)
            && (menu != MenuSection::NodeBar || applicableVerb(life, Verb::Crash) == Verb::Crash);
    }
    return true;
}

/// Translates a menu label and fills in the node's name. The "menu/" prefix distinguishes a label
/// such as "Start" from the same word in a protocol.
std::string menuLabel(std::string label, const std::string& node, const language::Phrases* phrases)
{
    constexpr std::string_view place = "{node}";
    if (phrases != nullptr) {
        label = phrases->find("menu/" + label).value_or(label);
    }
    const auto at = label.find(place);
    return at == std::string::npos ? label : label.replace(at, place.size(), node);
}

} // namespace

Verb applicableVerb(Life life, Verb verb)
{
    if (verb == Verb::Crash) {
        return life == Life::Crashed   ? Verb::Restart
            : life == Life::NotStarted ? Verb::Start
                                       : verb;
    }
    return verb == Verb::Pause && life == Life::Paused ? Verb::Resume : verb;
}

std::vector<MenuAction> menuActions(MenuSection menu, const MenuTarget& target, Frontend surface,
                                    const language::Phrases* phrases)
{
    std::vector<MenuAction> offered;
    for (const auto& card : verbCards()) {
        for (const auto& entry : card.entries) {
            const auto label = surface == Frontend::Page ? entry.pageLabel : entry.label;
            if (entry.menu == menu && !label.empty() && fitsLife(card.verb, menu, target.life)) {
                auto line =
                    lineOf(card.verb, target.arguments) + (entry.arguments.empty() ? "" : " ");
                offered.push_back({line.append(entry.arguments),
                                   menuLabel(std::string(label), target.displayName, phrases)});
            }
        }
    }
    return offered;
}

} // namespace lightcone::faults::actions
