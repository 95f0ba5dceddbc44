#pragma once

#include "engine/faults/actions/word_reader.h"
#include "engine/node/card.h"

#include <string>
#include <vector>

/// What people may have meant. A line with such a hint in it can be read.
namespace lightcone::scenario::parser {

/// The words with which a line after the cluster line can begin, sorted.
const std::vector<std::string>& allVerbs();

/// For a word that is no verb. `words` stands behind it.
std::string verbSuggestion(const faults::actions::WordReader& words);

/// For a key that is none of the known ones. Its value may tell which one is meant.
std::string settingSuggestion(const faults::actions::Setting&, const node::Card&,
                              const std::vector<std::string>& known);

/// The protocol that a short form stands for: "2pc". Any other word stays.
std::string fullProtocolName(std::string_view word);

} // namespace lightcone::scenario::parser
