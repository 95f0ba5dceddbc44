#include "engine/analysis/history/jepsen/jepsen_entries.h"

#include "engine/analysis/history/jepsen/jepsen_log.h"

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::analysis::history {

namespace {

JepsenEntry entryOf(edn::Value value)
{
    constexpr std::array<std::string_view, 4> types{"invoke", "ok", "fail", "info"};
    if (value.kind == edn::Kind::Tagged) {
        return entryOf(std::move(value.children.front()));
    }
    JepsenEntry entry{std::move(value)};
    entry.type = static_cast<JepsenEntry::Type>(std::ranges::find(types, entry.fieldText("type"))
                                                - types.begin());
    if (const auto* process = entry.map.find("process")) {
        entry.process = edn::toText(*process);
    }
    return entry;
}

std::size_t lastLineOf(const edn::Value& value)
{
    return value.children.empty() ? value.line
                                  : std::max(value.line, lastLineOf(value.children.back()));
}

template <class Reader, class Take>
Result<void> takeEach(Reader& reader, Take take)
{
    while (true) {
        auto value = reader.next();
        if (!value || !*value) {
            return value ? Result<void>() : value.error();
        }
        auto entry = entryOf(std::move(**value));
        if (const Result<bool> more = take(entry); !more || !*more) {
            return more ? Result<void>() : more.error();
        }
    }
}

template <class Text, class Take>
Result<void> takeMaps(Text text, Take take)
{
    edn::Reader reader(std::move(text));
    const auto entered = reader.enterSequence();
    return entered ? takeEach(reader, take) : entered;
}

} // namespace

std::string_view JepsenEntry::fieldText(std::string_view key) const
{
    const auto* value = map.find(key);
    return value != nullptr ? std::string_view(value->text) : std::string_view();
}

OperationStatus JepsenEntry::ending() const
{
    return type == Type::Ok  ? OperationStatus::Ok
        : type == Type::Fail ? OperationStatus::Failed
                             : OperationStatus::Unknown;
}

std::optional<JepsenEntry> firstEntryOf(std::string_view text)
{
    edn::Reader reader(text);
    auto first = reader.enterSequence() ? reader.next() : fail({});
    return first && *first ? std::optional(entryOf(std::move(**first))) : std::nullopt;
}

Result<void> readEntries(describe::TextSource source,
                         const std::function<Result<bool>(JepsenEntry&)>& take)
{
    const auto peeked = source.peek();
    if (!peeked) {
        return peeked.error();
    }
    bool any = false;
    const auto takeMap = [&](JepsenEntry& entry) -> Result<bool> {
        any = true;
        return entry.map.kind == edn::Kind::Map
            ? take(entry)
            : entry.errorHere(
                  "expected an operation's map {:process …, :type …, :f …, :value …}, found "
                  + edn::toText(entry.map).substr(0, 40));
    };
    const auto first = firstEntryOf(*peeked).value_or(JepsenEntry()).map;
    if (first.find("process") != nullptr || first.find("type") != nullptr
        || !JepsenLog::mayBeginWith(*peeked)) {
        return takeMaps(std::move(source), takeMap);
    }
    const std::string beginning(*peeked);
    JepsenLog log(std::move(source));
    if (auto taken = takeEach(log, takeMap); !taken || any) {
        return taken;
    }
    return JepsenLog::hasLoggerLine(beginning)
        ? fail("this log has no operations: expected lines like '0 :invoke :read nil'", 1)
        : takeMaps(std::string_view(beginning), takeMap); // reports the syntax error
}

void salvageEntries(std::string_view text, bool maps,
                    const std::function<bool(JepsenEntry&, std::size_t)>& take)
{
    constexpr int maxMistakes = 100;
    std::size_t skipped = 0; // the number of lines before `text`
    std::size_t lastGood = 0;
    const auto takeWhole = [&](JepsenEntry& entry) {
        if (entry.map.find("process") == nullptr) {
            return true;
        }
        lastGood = skipped + lastLineOf(entry.map);
        entry.map.line += skipped;
        return take(entry, lastGood);
    };
    for (int mistakes = 0; mistakes < maxMistakes && !text.empty(); ++mistakes) {
        JepsenLog log(describe::TextSource::of(text));
        const auto taken = maps ? takeMaps(text, takeWhole) : takeEach(log, takeWhole);
        if (taken) {
            return;
        }
        // An unclosed map causes an error many lines later. So for maps, skip only the line after
        // the last good entry, instead of everything up to the error.
        const auto next = maps ? std::max(lastGood, skipped) + 1
                               : skipped + std::max<std::size_t>(taken.error().line, 1);
        for (; skipped < next && !text.empty(); ++skipped) {
            text.remove_prefix(std::min(text.find('\n'), text.size() - 1) + 1);
        }
    }
}

} // namespace lightcone::analysis::history
