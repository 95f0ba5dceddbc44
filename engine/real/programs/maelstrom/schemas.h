#pragma once

#include "engine/core/ids.h"
#include "engine/real/programs/maelstrom/message.h"
#include "engine/real/programs/vocabulary.h"

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::programs {

/// Collects what Maelstrom's schemas would reject, although the workload checkers can read it.
class SchemaChecker
{
public:
    /// Checks the envelope of any message that the node has written.
    void checkEnvelope(std::string_view node, const Message&, EventId);

    /// Checks a response that a client was waiting for. Maelstrom checks neither errors nor
    /// init_ok. `readField` is the name of the result field in read_ok.
    void checkResponse(const Message&, std::string_view readField, EventId);

    /// Returns the first rejected response of each type, and the first rejected envelope.
    [[nodiscard]] const std::vector<Remark>& refusals() const { return m_refusals; }

private:
    std::set<std::string, std::less<>> m_refusedTypes;
    bool m_envelopeRefused = false;
    std::vector<Remark> m_refusals;
};

} // namespace lightcone::real::programs
