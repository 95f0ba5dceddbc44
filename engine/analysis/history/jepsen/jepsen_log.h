#pragma once

#include "engine/analysis/history/jepsen/edn.h"
#include "engine/core/error.h"
#include "engine/describe/text_source.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace lightcone::analysis::history {

/// Reads the operations that Jepsen logs in history.txt and jepsen.log, one in each line: process,
/// type, function, value and sometimes an error. Other lines are ignored.
class JepsenLog
{
public:
    explicit JepsenLog(describe::TextSource source);

    /// Returns true if the text can be the beginning of a Jepsen log: it contains an operation
    /// line, or it is neither binary nor the start of a map or a sequence of maps.
    static bool mayBeginWith(std::string_view text);

    /// Returns true if the text contains a log level, such as INFO.
    static bool hasLoggerLine(std::string_view text);

    /// Returns the next operation as a history map, or nullopt at the end.
    Result<std::optional<edn::Value>> next();

private:
    Result<std::optional<std::string_view>> nextLine();

    describe::TextSource m_source;
    std::string m_text;
    std::size_t m_at = 0;
    std::size_t m_line = 0;
    bool m_ended = false;
};

} // namespace lightcone::analysis::history
