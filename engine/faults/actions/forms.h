#pragma once

#include "engine/faults/actions/act.h"
#include "engine/faults/actions/word_reader.h"

/// The readers of what follows a verb. They throw an Error.
namespace lightcone::faults::actions::forms {

Act onNode(WordReader&, Verb); ///< n1
Act onLink(WordReader&, Verb); ///< n1 n2, or n1 -> n2
Act onLinkOrNode(WordReader&, Verb); ///< the same, or n1
Act onAnyLinks(WordReader&, Verb); ///< the same, or nothing
Act partition(WordReader&, Verb); ///< {n1 n2} {n3}
Act link(WordReader&, Verb); ///< n1 n2 loss=20%; no ends for the network
Act onMessage(WordReader&, Verb); ///< #812, or Vote from n2 to n1
Act pickOrFire(WordReader&, Verb); ///< #812, or n1 election
Act addRule(WordReader&, Verb); ///< hold Vote from n3 as votes
Act removeRule(WordReader&, Verb); ///< votes
Act setClock(WordReader&, Verb); ///< n1 skew=+50ms
Act setDisk(WordReader&, Verb); ///< n1 slow=10
Act setCpu(WordReader&, Verb); ///< n1 slow=5ms
Act request(WordReader&, Verb); ///< put x 1 from c2 to n1
Act reseed(WordReader&, Verb);
Act load(WordReader&, Verb); ///< rate=20/s

/// The keys of a load line.
const std::vector<std::string>& loadSettings();

} // namespace lightcone::faults::actions::forms
