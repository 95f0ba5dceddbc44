#pragma once

#include "engine/session/library/rule_code.h"
#include "views/common/theme/theme.h"

#include <QDialog>

namespace lightcone::panels::inspector {

class CodeView;

/// Shows the lines of the protocol's source code that implement a rule.
class CodeDialog final : public QDialog
{
    Q_OBJECT

public:
    /// `places` must not be empty.
    CodeDialog(const common::theme::Theme& theme, const QString& rule,
               std::vector<session::RuleSourceLocation> places, QWidget* parent);

private:
    void showLocation(int index);

    std::vector<session::RuleSourceLocation> m_locations;
    CodeView* m_code;
};

} // namespace lightcone::panels::inspector
