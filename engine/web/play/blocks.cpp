#include "engine/web/play/blocks.h"

#include "engine/web/play/picture_text.h"

#include <fmt/format.h>

namespace lightcone::web {

std::string toJson(const UiBlocks& blocks)
{
    std::string json;
    for (const auto& block : blocks) {
        if (block.text.empty() && block.input.empty()) {
            continue;
        }
        std::string options;
        for (const auto& [value, text] : block.options) {
            options += fmt::format("{}[{},{}]", options.empty() ? "" : ",", jsonText(value),
                                   jsonText(text));
        }
        json += fmt::format(R"({}{{"kind":"{}","text":{},"input":{},"on":{},"enabled":{},)"
                            R"("label":{},"value":{},"options":[{}],"key":{},"color":{}}})",
                            json.empty() ? "" : ",", block.kind, jsonText(block.text),
                            jsonText(block.input),
                            !block.isOn       ? "null"
                                : *block.isOn ? "true"
                                              : "false",
                            block.isEnabled, jsonText(block.label), jsonText(block.value), options,
                            jsonText(block.key), static_cast<int>(block.color));
    }
    return "[" + json + "]";
}

} // namespace lightcone::web
