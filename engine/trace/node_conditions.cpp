#include "engine/trace/node_conditions.h"

#include <array>
#include <fmt/format.h>

namespace lightcone::trace {

namespace {

using describe::Value;

Duration durationField(const Value& record, std::string_view field)
{
    const auto* value = record.find(field);
    return value != nullptr && value->kind() == describe::ShapeKind::Duration ? value->asDuration()
                                                                              : Duration{};
}

double realField(const Value& record, std::string_view field)
{
    const auto* value = record.find(field);
    return value != nullptr && value->isNumber() ? value->asReal() : 0;
}

std::string_view kindField(const Value& record)
{
    const auto* value = record.find("kind");
    return value != nullptr && value->kind() == describe::ShapeKind::Enum ? value->name()
                                                                          : std::string_view{};
}

void appendSetting(std::string& text, const std::string& word)
{
    text += (text.empty() ? "" : " ") + word;
}

std::string clockSettingsText(const Value& clock)
{
    const auto offset = durationField(clock, "offset");
    const auto rate = realField(clock, "rate");
    std::string text;
    if (offset != Duration{} || rate == 1) {
        appendSetting(
            text, std::string("skew=") + (offset < Duration{} ? "" : "+") + toScenarioText(offset));
    }
    if (rate != 1) {
        appendSetting(text, fmt::format("drift={:.4g}", rate));
    }
    return text;
}

std::string diskSettingsText(const Value& disk)
{
    const auto kind = kindField(disk);
    if (kind == "slow") {
        const auto latency = durationField(disk, "latency");
        return "slow="
            + (latency != Duration{} ? toScenarioText(latency)
                                     : fmt::format("{:.4g}", realField(disk, "factor")));
    }
    if (kind == "forgetful") {
        return fmt::format("forgets={:.0f}", realField(disk, "writes"));
    }
    return kind == "healthy" ? "ok" : std::string(kind);
}

std::string cpuSettingsText(const Value& cpu)
{
    const auto time = durationField(cpu, "time");
    const auto factor = realField(cpu, "factor");
    return time != Duration{} ? "slow=" + toScenarioText(time)
        : factor != 1         ? fmt::format("slow={}", factor)
                              : "ok";
}

std::string latencySettingsText(const Value& model)
{
    const auto kind = kindField(model);
    const auto typical = toScenarioText(durationField(model, "typical"));
    if (kind == "uniform") {
        return typical + ".." + toScenarioText(durationField(model, "high"));
    }
    if (kind == "exponential") {
        return "exp " + typical;
    }
    return kind == "longTailed" ? fmt::format("long {} {:.4g}", typical, realField(model, "sigma"))
                                : typical;
}

std::string linkSettingsText(const Value& link)
{
    std::string text;
    if (const auto* latency = link.find("latency")) {
        appendSetting(text, "latency=" + latencySettingsText(*latency));
    }
    for (const auto* chance : {"loss", "duplicate", "reorder"}) {
        if (const auto share = realField(link, chance); share > 0) {
            appendSetting(text, fmt::format("{}={:.4g}%", chance, share * 100));
        }
    }
    if (const auto* bandwidth = link.find("bandwidth");
        bandwidth != nullptr && bandwidth->kind() == describe::ShapeKind::Text) {
        appendSetting(text, "bandwidth=" + std::string(bandwidth->asText()));
    }
    return text;
}

constexpr std::array conditionCards{
    NodeConditionCard{Kind::Clock, "clock", "clock", "the clock of {}: {}", clockSettingsText},
    NodeConditionCard{Kind::Disk, "disk", "disk", "the disk of {}: {}", diskSettingsText},
    NodeConditionCard{Kind::Cpu, "cpu", "CPU", "the CPU of {}: {}", cpuSettingsText},
};

} // namespace

std::span<const NodeConditionCard> nodeConditionCards()
{
    return conditionCards;
}

const NodeConditionCard* findNodeCondition(Kind kind)
{
    for (const auto& card : conditionCards) {
        if (card.kind == kind) {
            return &card;
        }
    }
    return nullptr;
}

bool isNodeFaultOrRepair(Kind kind)
{
    return kind == Kind::Crash || kind == Kind::Restart || kind == Kind::Pause
        || kind == Kind::Resume || setsNodeCondition(kind);
}

bool isFaultOrRepair(Kind kind)
{
    return kind == Kind::Cut || kind == Kind::Heal || kind == Kind::Rule || kind == Kind::Link
        || isNodeFaultOrRepair(kind);
}

std::string conditionText(const Event& event)
{
    if (!event.payload) {
        return {};
    }
    if (const auto* card = findNodeCondition(event.kind)) {
        return card->text(event.payload->describe());
    }
    return event.kind == Kind::Link ? linkSettingsText(event.payload->describe()) : "";
}

} // namespace lightcone::trace
