#pragma once

#include "engine/faults/actions/act.h"
#include "engine/faults/actions/word_reader.h"

/// The parsers for the arguments that follow a verb. They throw an Error on invalid input.
/// The comment beside a parser shows examples of the arguments that it accepts.
namespace lightcone::faults::actions::forms {

Act parseNodeAction(WordReader&, Verb); ///< a single node, as in `crash n1`
Act parseLinkAction(WordReader&, Verb); ///< n1 n2, or n1 -> n2
Act parseLinkOrNodeAction(WordReader&, Verb); ///< a link as above, or n1
Act parseAnyLinksAction(WordReader&, Verb); ///< a link, a node, or no arguments
Act parsePartition(WordReader&, Verb); ///< {n1 n2} {n3}
Act parseLinkSettings(WordReader&, Verb); ///< n1 n2 loss=20%, or with one or no end
Act parseMessageAction(WordReader&, Verb); ///< #812, or Vote from n2 to n1
Act parsePickOrFire(WordReader&, Verb); ///< #812, Vote from n2 to n1, or n1 election
Act parseAddRule(WordReader&, Verb); ///< hold Vote from n3 as votes
Act parseRemoveRule(WordReader&, Verb); ///< votes
Act parseEndFault(WordReader&, Verb); ///< network loss=30%
Act parseRequest(WordReader&, Verb); ///< put x 1 from c2 to n1
Act parseReseed(WordReader&, Verb);
Act parseLoad(WordReader&, Verb); ///< rate=20/s

template <NodeConditionForm Form>
Act parseNodeCondition(WordReader& words, Verb) ///< n1 skew=+50ms
{
    return Form::parse(words);
}

/// Reads `every 1s times 12` or `for 300ms` if the line ends with it, and makes the reader stop
/// before it. The reader must be at the verb. A request's words never count as such a suffix.
std::optional<Repetition> takeRepetition(WordReader&);
std::optional<Duration> takeLength(WordReader&);

/// Returns the names of the settings that a `load` line accepts.
const std::vector<std::string>& loadSettingKeys();

} // namespace lightcone::faults::actions::forms
