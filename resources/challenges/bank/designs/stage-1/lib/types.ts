export interface Account {
  account: number
  kind: 'savings' | 'card' | 'loan'
  balance: number
}

export interface Transfer {
  key: string
  from: number
  to: number
  cents: number
}

export interface Entry {
  account: number
  key: string
  cents: number
}

export interface TransferStatus {
  status: 'accepted' | 'declined' | 'unknown'
}
