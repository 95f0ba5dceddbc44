#include "engine/faults/actions/menus.h"

namespace lightcone::faults::actions {

using trace::Life;

namespace {

/// The bar has no room for a pause that is not possible.
bool fitsLife(Verb verb, Menu menu, Life life)
{
    if (verb == Verb::Crash || verb == Verb::Restart || verb == Verb::Start) {
        return verb == verbIn(life, Verb::Crash);
    }
    if (verb == Verb::Pause || verb == Verb::Resume) {
        return verb == verbIn(life, Verb::Pause)
            && (menu != Menu::NodeBar || verbIn(life, Verb::Crash) == Verb::Crash);
    }
    return true;
}

/// The prefix keeps a label such as "Start" apart from a protocol's word.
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

Verb verbIn(Life life, Verb verb)
{
    if (verb == Verb::Crash) {
        return life == Life::Crashed   ? Verb::Restart
            : life == Life::NotStarted ? Verb::Start
                                       : verb;
    }
    return verb == Verb::Pause && life == Life::Paused ? Verb::Resume : verb;
}

std::vector<OfferedAct> offeredIn(Menu menu, const MenuTarget& target, Surface surface,
                                  const language::Phrases* phrases)
{
    std::vector<OfferedAct> offered;
    for (const auto& card : verbCards()) {
        for (const auto& entry : card.entries) {
            const auto label = surface == Surface::Page ? entry.onPage : entry.label;
            if (entry.menu == menu && !label.empty() && fitsLife(card.verb, menu, target.life)) {
                auto line =
                    lineOf(card.verb, target.written) + (entry.arguments.empty() ? "" : " ");
                offered.push_back({line.append(entry.arguments),
                                   menuLabel(std::string(label), target.shown, phrases)});
            }
        }
    }
    return offered;
}

} // namespace lightcone::faults::actions
