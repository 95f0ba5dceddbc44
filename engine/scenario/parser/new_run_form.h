#pragma once

#include "engine/node/card.h"
#include "engine/scenario/parser/scenario.h"

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace lightcone::trace {
struct RunInfo;
}

namespace lightcone::scenario::parser {

/// Enough clients for concurrent requests, such as those of duelling proposers.
constexpr int clientsForSingleMessages = 4;

/// The nodes get this long to start, and to exchange their first leases and maps.
constexpr const char* timeOfFirstRequest = "20ms";

/// The content of a protocol's new_run.json. The manual describes the keys.
struct NewRunForm
{
    using Values = std::map<std::string, std::string>;

    struct Option
    {
        std::string label;
        Values values{};
        Values proposes{};
        std::optional<std::string> firstRequest{};
        std::vector<std::string> afterFirstRequest{};
    };

    struct Field
    {
        std::string setting;
        std::string label{};
        std::vector<Option> options{};
    };

    std::vector<Field> fields{};
    std::string firstRequest{};
    std::vector<std::string> onlyUnderLoad{};
    Values forSingleMessages{};
    Duration startUp{};
};

/// Returns an error if the text is no JSON, or names a parameter that the protocol does not have.
Result<NewRunForm> readNewRunForm(std::string_view json, const node::Card&);

/// Returns the index of the option that a run for single messages has at first.
std::size_t initialOptionOf(const NewRunForm&, const NewRunForm::Field&, const node::Card&);

/// Returns the label of the run's variant: the option of the form's first list that has the run's
/// parameters. Returns an empty text if the run's parameters are those of no option.
std::string variantLabelOf(const NewRunForm&, const trace::RunInfo&);

/// Returns the scenario that *New run* starts for single messages. `chosen` has the index of an
/// option for each field that has options. The first line alone is the run for manual stepping.
std::string singleMessageScenario(const NewRunForm&, const node::Card&,
                                  std::span<const std::size_t> chosen);

} // namespace lightcone::scenario::parser
