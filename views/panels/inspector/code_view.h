#pragma once

#include "engine/session/library/rule_code.h"
#include "views/common/theme/theme.h"

#include <QPlainTextEdit>

namespace lightcone::panels::inspector {

/// A source file of a protocol, with one line highlighted and centred.
class CodeView final : public QPlainTextEdit
{
public:
    CodeView(const common::theme::Theme& theme, QWidget* parent);

    void showLocation(const session::RuleSourceLocation&);

protected:
    void showEvent(QShowEvent* event) override;

private:
    const common::theme::Theme& m_theme;
};

} // namespace lightcone::panels::inspector
