#pragma once

#include "engine/faults/actions/word_reader.h"
#include "engine/node/card.h"

#include <string>
#include <vector>

/// "Did you mean" hints for syntax errors. A hint is offered only if the corrected line parses.
namespace lightcone::scenario::parser {

/// Returns the sorted list of words that can begin a line after the cluster line.
const std::vector<std::string>& allVerbs();

/// Returns a hint for an unknown verb. `words` must be positioned after the verb.
std::string verbSuggestion(const faults::actions::WordReader& words);

/// Returns a hint for a setting whose key is not in `known`. The setting's value may reveal the
/// intended key.
std::string settingSuggestion(const faults::actions::Setting&, const node::Card&,
                              const std::vector<std::string>& known);

/// Expands an abbreviation such as "2pc" to the protocol's name. Returns any other word unchanged.
std::string fullProtocolName(std::string_view word);

} // namespace lightcone::scenario::parser
