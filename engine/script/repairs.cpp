#include "engine/script/repairs.h"

#include "engine/scenario/named_nodes.h"
#include "engine/scenario/reading/lasting.h"
#include "engine/script/naming_port.h"

#include <fmt/format.h>

namespace lightcone::script {
namespace {

scenario::Act writtenRepairOf(const scenario::PlannedLine& line)
{
    return scenario::repairOf(std::get<scenario::Act>(line.line.statement)).value();
}

/// No `let` line can have a name with a blank.
std::string nameOfTarget(std::size_t line, std::size_t place)
{
    return fmt::format("{} {}", line, place);
}

} // namespace

Result<void> rememberTargets(const scenario::PlannedLine& line, std::size_t index, Port& port)
{
    auto repair = writtenRepairOf(line);
    std::size_t place = 0;
    for (const auto* who : scenario::referencesIn(repair)) {
        if (dynamic_cast<const NamingPort*>(&port) != nullptr) {
            // A region gets no name and needs none. For any other failure, the fault fails too.
            std::ignore = port.nameNode({{nameOfTarget(index, place++)}, *who});
        } else if (who->query || !port.trace()->about().names().find(who->words.text)) {
            return fail("outside a simulation, 'for' needs the name of a node");
        }
    }
    return {};
}

scenario::PlannedLine repairLineOf(const scenario::PlannedLine& line, std::size_t index,
                                   const Port& port)
{
    auto repair = writtenRepairOf(line);
    if (const auto* naming = dynamic_cast<const NamingPort*>(&port)) {
        const auto& named = naming->namedNodes();
        std::size_t place = 0;
        for (auto* who : scenario::referencesIn(repair)) {
            if (const auto found = named.find(nameOfTarget(index, place++)); found != named.end()) {
                *who = {{found->second}};
            }
        }
    }
    return {{line.line.place, line.line.lastLine, std::nullopt, repair}, acts::toText(repair)};
}

} // namespace lightcone::script
