#pragma once

#include <QString>

namespace lightcone::common::run {

/// Returns a label for a setting that has none: the beginning of its meaning if that is a short
/// noun phrase ("Mean service time"), and otherwise its name in words ("Suspect after"). `meaning`
/// is in English.
QString settingLabelOf(const QString& name, const QString& meaning,
                       const QString& translatedMeaning);

} // namespace lightcone::common::run
