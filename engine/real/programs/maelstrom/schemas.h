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

/// Collects what Maelstrom's schemas refuse, although the judges of the workloads can read it.
class SchemaChecker
{
public:
    /// Any message that the node has written.
    void checkEnvelope(std::string_view node, const Message&, EventId);

    /// An answer that a client has waited for. Maelstrom checks neither errors nor init_ok.
    /// readField: the name of the result in read_ok.
    void checkResponse(const Message&, std::string_view readField, EventId);

    /// The first of each type of answer, and the first envelope.
    [[nodiscard]] const std::vector<Remark>& refusals() const { return m_refusals; }

private:
    std::set<std::string, std::less<>> m_refusedTypes;
    bool m_envelopeRefused = false;
    std::vector<Remark> m_refusals;
};

} // namespace lightcone::real::programs
